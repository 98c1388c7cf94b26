package dev.tidings.cli.text;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

public final class JsonText {

    private static final JsonMapper LINE = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();
    private static final JsonMapper INDENTED =
            LINE.rebuild().enable(SerializationFeature.INDENT_OUTPUT).build();

    private JsonText() {}

    public static ObjectNode object() {
        return LINE.createObjectNode();
    }

    /** Converts a value as Jackson does by default. */
    public static JsonNode tree(Object value) {
        return LINE.valueToTree(value);
    }

    public static String line(JsonNode node) {
        return LINE.writeValueAsString(node);
    }

    public static String indented(JsonNode node) {
        return INDENTED.writeValueAsString(node);
    }

    /** @throws JacksonException if the text is not exactly one JSON value */
    public static JsonNode parse(String text) {
        return LINE.readTree(text);
    }

    /** Returns whether the text is exactly one JSON value. It may have a key twice. */
    public static boolean isJson(String text) {
        return fault(LINE.reader(), text) == null;
    }

    /** Returns line, column and reason if the text is not exactly one JSON value with unique keys, else null. */
    public static @Nullable String fault(String text) {
        return fault(LINE.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION), text);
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
        return "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + Printable.of(why);
    }
}
