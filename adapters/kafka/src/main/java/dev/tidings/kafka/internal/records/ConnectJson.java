package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Removes the wrappers of Kafka Connect's {@code JsonConverter}, as on the records of Debezium: the envelope with the
 * schema, and the quotes around a text. The converter writes no white space and a fixed order. All other bytes stay as
 * they are.
 */
final class ConnectJson {
    private static final String SCHEMA = "{\"schema\":";
    private static final byte[] ENVELOPE = SCHEMA.getBytes(UTF_8);
    private static final String PAYLOAD = ",\"payload\":";
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private ConnectJson() {}

    /** A text loses its quotes only if it holds an object, because the result must be JSON. */
    static byte[] value(byte[] bytes) {
        var payload = payloadOf(bytes);
        if (payload == null) return bytes;
        var text = unquoted(payload);
        return (text != null && isObject(text.strip()) ? text : payload).getBytes(UTF_8);
    }

    private static boolean isObject(String text) {
        return text.startsWith("{") && text.endsWith("}");
    }

    static byte[] key(byte[] bytes) {
        var payload = payloadOf(bytes);
        if (payload == null) return bytes;
        if (payload.equals("null")) return new byte[0];
        var text = unquoted(payload);
        return (text != null ? text : payload).getBytes(UTF_8);
    }

    /** Returns null unless the bytes are an envelope or begin with a quote. */
    private static @Nullable String payloadOf(byte[] bytes) {
        boolean isQuoted = bytes.length > 0 && bytes[0] == '"';
        if (!isQuoted && Arrays.mismatch(bytes, ENVELOPE) != ENVELOPE.length) return null;
        if (!(HeaderValues.textOrBytes(bytes) instanceof String json)) return null;
        if (isQuoted) return json;
        try (var parser = JSON.createParser(ObjectReadContext.empty(), json.toCharArray())) {
            parser.nextToken();
            int schemaEnd = skipMember(parser);
            if (!json.startsWith(PAYLOAD, schemaEnd) || !isSchema(json.substring(SCHEMA.length(), schemaEnd)))
                return null;
            skipMember(parser);
            return parser.nextToken() == JsonToken.END_OBJECT && offsetOf(parser) == json.length()
                    ? json.substring(schemaEnd + PAYLOAD.length(), json.length() - 1)
                    : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    private static boolean isSchema(String json) {
        return json.startsWith("{\"type\":\"") && json.contains("\"optional\":");
    }

    private static int skipMember(JsonParser parser) {
        parser.nextValue();
        return offsetOf(parser.skipChildren());
    }

    private static int offsetOf(JsonParser parser) {
        return (int) parser.currentLocation().getCharOffset();
    }

    /** Returns null unless the JSON is one text that UTF-8 can hold. */
    static @Nullable String unquoted(String json) {
        if (!json.startsWith("\"")) return null;
        try (var parser = JSON.createParser(ObjectReadContext.empty(), json.toCharArray())) {
            var text = parser.nextStringValue();
            return offsetOf(parser) == json.length() && UTF_8.newEncoder().canEncode(text) ? text : null;
        } catch (JacksonException e) {
            return null;
        }
    }
}
