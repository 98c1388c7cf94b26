package dev.tidings;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The properties that travel with a message's body: the AMQP 0-9-1 basic properties that Tidings uses.
 *
 * @param headers strings, numbers, booleans, instants, byte arrays, and lists and maps of these
 */
public record MessageProperties(
        @Nullable String contentType,
        @Nullable String contentEncoding,
        @Nullable String messageId,
        @Nullable String correlationId,
        @Nullable String replyTo,
        @Nullable String type,
        @Nullable String appId,
        @Nullable Instant timestamp,
        Map<String, Object> headers) {

    private static final MessageProperties NONE =
            new MessageProperties(null, null, null, null, null, null, null, null, Map.of());

    public MessageProperties {
        headers = Map.copyOf(headers);
    }

    /** Returns empty properties. */
    public static MessageProperties none() {
        return NONE;
    }

    /** Returns a copy with other headers. */
    public MessageProperties headers(Map<String, Object> headers) {
        return new MessageProperties(
                contentType, contentEncoding, messageId, correlationId, replyTo, type, appId, timestamp, headers);
    }

    /** Returns a copy with another content type. */
    public MessageProperties contentType(String contentType) {
        return new MessageProperties(
                contentType, contentEncoding, messageId, correlationId, replyTo, type, appId, timestamp, headers);
    }

    /** Returns a copy with another message id. */
    public MessageProperties messageId(String messageId) {
        return new MessageProperties(
                contentType, contentEncoding, messageId, correlationId, replyTo, type, appId, timestamp, headers);
    }

    /** Returns the value of a header, or null if it is missing or not a text. */
    public @Nullable String text(String header) {
        return headers.get(header) instanceof String text ? text : null;
    }
}
