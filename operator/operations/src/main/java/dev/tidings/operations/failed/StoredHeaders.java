package dev.tidings.operations.failed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.MessageProperties;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The reader of the column {@code properties}. The store returns properties only together with the whole body, which a
 * preview must not read. The format is that of stored data, so it does not change.
 */
final class StoredHeaders {

    private StoredHeaders() {}

    static MessageProperties read(String json) {
        Map<?, ?> all = JsonMapper.shared().readValue(json, Map.class);
        var timestamp = all.get("timestamp");
        return new MessageProperties(
                text(all, "contentType"),
                text(all, "contentEncoding"),
                text(all, "messageId"),
                text(all, "correlationId"),
                text(all, "replyTo"),
                text(all, "type"),
                text(all, "appId"),
                timestamp == null ? null : (Instant) value(timestamp),
                all.get("headers") instanceof Map<?, ?> headers ? entries(headers) : Map.of());
    }

    private static @Nullable String text(Map<?, ?> all, String name) {
        var stored = all.get(name);
        return stored == null ? null : (String) value(stored);
    }

    private static Object value(Object stored) {
        if (stored instanceof List<?> list)
            return list.stream().map(StoredHeaders::value).toList();
        if (!(stored instanceof Map<?, ?> map)) return stored;
        if (map.get("$text") instanceof String text)
            return new String(Base64.getDecoder().decode(text), UTF_8);
        if (map.get("$bytes") instanceof String bytes)
            return Base64.getDecoder().decode(bytes);
        if (map.get("$time") instanceof String time) return Instant.parse(time);
        return entries(map.get("$map") instanceof Map<?, ?> wrapped ? wrapped : map);
    }

    private static Map<String, Object> entries(Map<?, ?> map) {
        var entries = new HashMap<String, Object>();
        map.forEach((name, stored) -> entries.put((String) name, value(stored)));
        return entries;
    }
}
