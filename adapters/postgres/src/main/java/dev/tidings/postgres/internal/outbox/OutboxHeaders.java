package dev.tidings.postgres.internal.outbox;

import dev.tidings.AttributeRules;
import dev.tidings.Correlation;
import dev.tidings.MessageProperties;
import java.util.HashMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The headers of a row in {@code outbox} or {@code scheduled}, other than the trace context. They follow the content
 * type in its column, as JSON.
 *
 * <p>A relay of release 9e1fd961 would ignore a column of their own, and publish a body without its attributes. It
 * cannot publish a content type of more than 255 bytes. So it holds such a row, until a newer relay has the lane.
 */
final class OutboxHeaders {

    private static final String MARK = "; tidings-headers=";
    private static final int TOO_LONG_FOR_AMQP = 256;

    private OutboxHeaders() {}

    /** Returns the text for the column. Headers of a pending message are texts. */
    static @Nullable String withContentType(MessageProperties properties) {
        if (!hasOthers(properties)) return properties.contentType();
        var others = new TreeMap<String, String>();
        properties.headers().forEach((name, value) -> {
            if (!AttributeRules.isTrace(name)) others.put(name, (String) value);
        });
        var column = properties.contentType() + MARK + JsonMapper.shared().writeValueAsString(others);
        return column + " ".repeat(Math.max(0, TOO_LONG_FOR_AMQP - column.length()));
    }

    private static boolean hasOthers(MessageProperties properties) {
        var headers = properties.headers();
        int trace = headers.containsKey(Correlation.TRACEPARENT) ? 1 : 0;
        return headers.size() > trace + (headers.containsKey(Correlation.TRACESTATE) ? 1 : 0);
    }

    /** @param stored has the text of the column as its content type */
    static MessageProperties unpacked(MessageProperties stored) {
        var column = stored.contentType();
        int mark = column == null || column.length() < TOO_LONG_FOR_AMQP ? -1 : column.indexOf(MARK);
        if (column == null || mark < 0) return stored;
        try {
            var headers = new HashMap<>(stored.headers());
            JsonMapper.shared()
                    .readTree(column.substring(mark + MARK.length()))
                    .forEachEntry((name, value) -> headers.put(name, value.asString()));
            return stored.contentType(column.substring(0, mark)).headers(headers);
        } catch (JacksonException e) {
            return stored; // somebody has edited the row. The relay holds it, and publishes the others
        }
    }
}
