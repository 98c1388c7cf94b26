package dev.tidings.kafka.internal.records;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Reads the attributes that Spring Kafka's header mapper has written as JSON, such as a {@code URI} in quotes. Other
 * headers stay as they are, because the inbox may know a message by one of them.
 */
final class SpringHeaders {
    /** A JSON object with the Java class of each mapped header. */
    private static final String CLASSES = "spring_json_header_types";

    private static final Pattern NUMBER = Pattern.compile("\\d{1,15}(\\.\\d{1,9})?");

    private SpringHeaders() {}

    static void decode(Map<String, Object> headers) {
        if (!(headers.get(CLASSES) instanceof String classes)) return;
        // Strings have quotes only with encodeStrings.
        boolean quotesStrings = "\"1.0\"".equals(headers.get(Records.ATTRIBUTE + "specversion"));
        headers.replaceAll((name, value) -> {
            if (!(value instanceof String json)
                    || !(name.startsWith(Records.ATTRIBUTE) || name.equals(Records.CONTENT_TYPE))) return value;
            var entry = "\"" + Records.renamed(name, Records.ATTRIBUTE, Records.ATTRIBUTE_ON_KAFKA) + "\":\"";
            if (!classes.contains(entry) || (!quotesStrings && classes.contains(entry + "java.lang.String\"")))
                return value;
            if (name.equals(Records.ATTRIBUTE + "time") && NUMBER.matcher(json).matches())
                return timeOf(json).toString();
            return Objects.requireNonNullElse(ConnectJson.unquoted(json), json);
        });
    }

    /** Jackson 2 writes seconds with a fraction for {@code java.time}, and milliseconds for a {@code Date}. */
    private static Instant timeOf(String number) {
        return number.contains(".")
                ? Instant.EPOCH.plus(Duration.parse("PT" + number + "S"))
                : Instant.ofEpochMilli(Long.parseLong(number));
    }
}
