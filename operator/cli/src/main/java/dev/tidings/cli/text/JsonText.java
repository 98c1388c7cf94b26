package dev.tidings.cli.text;

import dev.tidings.internal.text.Escapes;
import dev.tidings.operations.text.JsonSyntax;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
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
        return Escapes.shown(LINE.writeValueAsString(node));
    }

    public static String indented(JsonNode node) {
        return Escapes.shown(INDENTED.writeValueAsString(node));
    }

    /** @throws JacksonException if the text is not exactly one JSON value */
    public static JsonNode parse(String text) {
        return LINE.readTree(text);
    }

    /** Returns line, column and reason if the text is not exactly one JSON value with unique keys, else null. */
    public static @Nullable String fault(String text) {
        return JsonSyntax.fault(text);
    }
}
