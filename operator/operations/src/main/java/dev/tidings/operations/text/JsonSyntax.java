package dev.tidings.operations.text;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Checks of JSON text. They convert no value. */
public final class JsonSyntax {

    private static final ObjectReader READER = JsonMapper.shared().reader();

    private JsonSyntax() {}

    /** Returns whether the text is exactly one JSON value. It may have a key twice. */
    public static boolean isJson(String text) {
        return fault(READER, text) == null;
    }

    /** Returns line, column and reason if the text is not exactly one JSON value with unique keys, else null. */
    public static @Nullable String fault(String text) {
        return fault(READER.with(StreamReadFeature.STRICT_DUPLICATE_DETECTION), text);
    }

    private static @Nullable String fault(ObjectReader reader, String text) {
        try (var parser = reader.createParser(text)) {
            try {
                if (parser.nextToken() == null) return fault(parser.currentLocation(), "There is no value");
                parser.skipChildren();
                return parser.nextToken() == null
                        ? null
                        : fault(parser.currentLocation(), "A second value follows the first");
            } catch (JacksonException e) {
                return fault(requireNonNullElse(e.getLocation(), parser.currentLocation()), e.getOriginalMessage());
            }
        }
    }

    private static String fault(TokenStreamLocation at, String why) {
        return "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + ControlCharacters.replaced(why);
    }
}
