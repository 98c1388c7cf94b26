package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Removes the wrappers of Kafka Connect's {@code JsonConverter}, as on the records of Debezium: the envelope with the
 * schema, and the quotes around a text. The converter writes no white space and a fixed order. All other bytes stay as
 * they are.
 */
final class ConnectJson {
    private static final String SCHEMA = "{\"schema\":";
    private static final byte[] ENVELOPE = SCHEMA.getBytes(UTF_8);
    private static final String PAYLOAD = ",\"payload\":";

    private ConnectJson() {}

    /** A text loses its quotes only if it holds an object, because the result must be JSON. */
    static byte[] value(byte[] bytes) {
        var payload = payloadOf(bytes);
        if (payload == null) return bytes;
        var text = unquoted(payload);
        return (text != null && text.stripLeading().startsWith("{") ? text : payload).getBytes(UTF_8);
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
        int schemaEnd = endOfValue(json, SCHEMA.length());
        if (!json.startsWith(PAYLOAD, schemaEnd) || !isSchema(json.substring(SCHEMA.length(), schemaEnd))) return null;
        int from = schemaEnd + PAYLOAD.length();
        int to = endOfValue(json, from);
        return from < to && to == json.length() - 1 && json.endsWith("}") ? json.substring(from, to) : null;
    }

    private static boolean isSchema(String json) {
        return json.startsWith("{\"type\":\"") && json.contains("\"optional\":");
    }

    /** Returns the index of the comma or bracket behind a value, or else the length. */
    private static int endOfValue(String json, int from) {
        int depth = 0;
        boolean isInText = false;
        for (int i = from; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c == '\\') i++;
            else if (c == '"') isInText = !isInText;
            if (isInText) continue;
            if (c == '{' || c == '[') depth++;
            if (c == '}' || c == ']') depth--;
            if (depth < 0 || (depth == 0 && c == ',')) return i;
        }
        return json.length();
    }

    /** Returns null unless the JSON is one text that UTF-8 can hold. */
    static @Nullable String unquoted(String json) {
        int end = json.length() - 1;
        if (end < 1 || !json.startsWith("\"") || !json.endsWith("\"")) return null;
        var text = new StringBuilder(end);
        for (int i = 1; i < end; i++) {
            char c = json.charAt(i);
            if (c == '"') return null;
            if (c != '\\') text.append(c);
            else if (isCode(json, i + 1)) {
                text.append((char) HexFormat.fromHexDigits(json, i + 2, i + 6));
                i += 5;
            } else {
                int escape = "\"\\/bfnrt".indexOf(json.charAt(++i));
                if (escape < 0 || i == end) return null;
                text.append("\"\\/\b\f\n\r\t".charAt(escape));
            }
        }
        return UTF_8.newEncoder().canEncode(text) ? text.toString() : null;
    }

    private static boolean isCode(String json, int at) {
        return json.charAt(at) == 'u'
                && at + 5 < json.length()
                && json.substring(at + 1, at + 5).chars().allMatch(HexFormat::isHexDigit);
    }
}
