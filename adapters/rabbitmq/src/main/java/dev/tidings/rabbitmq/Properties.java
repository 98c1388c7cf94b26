package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.LongString;
import com.rabbitmq.client.impl.ValueWriter;
import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The conversion between the client's properties and those of Tidings. */
final class Properties {

    private static final int PERSISTENT = 2;

    /** Any text of this length fits in 255 bytes of UTF-8. */
    private static final int SHORT = 63;

    private static final int LONGEST_SHORT_STRING = 255;

    /**
     * This number of headers with 63 and 255 characters fits in the smallest frame of 4,096 bytes, next to
     * {@link #OTHER_PROPERTIES}.
     */
    private static final int FEW = 2;

    /** Bytes for seven short strings and the timestamp, which share the frame with the headers. */
    private static final int OTHER_PROPERTIES = 2048;

    private Properties() {}

    static BasicProperties outgoing(MessageProperties ours) {
        return new BasicProperties.Builder()
                .contentType(ours.contentType())
                .contentEncoding(ours.contentEncoding())
                .messageId(ours.messageId())
                .correlationId(ours.correlationId())
                .replyTo(ours.replyTo())
                .type(ours.type())
                .appId(ours.appId())
                .timestamp(ours.timestamp() == null ? null : Date.from(ours.timestamp()))
                .headers(ours.headers().isEmpty() ? null : outgoing(ours.headers()))
                .deliveryMode(PERSISTENT)
                .build();
    }

    static MessageProperties incoming(BasicProperties theirs) {
        return new MessageProperties(
                theirs.getContentType(),
                theirs.getContentEncoding(),
                theirs.getMessageId(),
                theirs.getCorrelationId(),
                theirs.getReplyTo(),
                theirs.getType(),
                theirs.getAppId(),
                theirs.getTimestamp() == null ? null : theirs.getTimestamp().toInstant(),
                theirs.getHeaders() == null ? Map.of() : incoming(theirs.getHeaders()));
    }

    private static Map<String, Object> outgoing(Map<String, Object> headers) {
        if (isText(headers)) return headers;
        var table = HashMap.<String, Object>newHashMap(headers.size());
        headers.forEach((name, value) -> table.put(name, outgoingValue(value)));
        return table;
    }

    @SuppressWarnings("unchecked") // header tables have strings as keys
    private static @Nullable Object outgoingValue(@Nullable Object value) {
        return switch (value) {
            case null -> null; // the client writes it as void
            case Instant time -> Date.from(time);
            // RabbitMQ cannot read these, and closes the whole connection.
            case Number number
            when !Double.isFinite(number.doubleValue()) ->
                throw new IllegalArgumentException("the number is " + number);
            case Map<?, ?> table -> outgoing((Map<String, Object>) table);
            case List<?> list -> list.stream().map(Properties::outgoingValue).toList();
            default -> value;
        };
    }

    private static Map<String, Object> incoming(Map<String, Object> table) {
        var headers = HashMap.<String, Object>newHashMap(table.size());
        table.forEach((name, value) -> {
            var ours = incomingValue(value);
            if (ours != null) headers.put(name, ours);
        });
        return headers;
    }

    @SuppressWarnings("unchecked") // AMQP tables have short strings as keys
    private static @Nullable Object incomingValue(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case LongString text -> text.toString();
            case Date time -> time.toInstant();
            case Map<?, ?> table -> incoming((Map<String, Object>) table);
            case List<?> list ->
                list.stream()
                        .map(Properties::incomingValue)
                        .filter(Objects::nonNull)
                        .toList();
            default -> value;
        };
    }

    /**
     * Returns why the client cannot write a message, or null if it can. Otherwise the client would throw after it has
     * counted the message, and its count would differ from the broker's.
     *
     * @param frameMax bytes of a frame; 0 for no limit
     */
    static @Nullable String misfit(OutgoingMessage message, int frameMax) {
        var properties = message.properties();
        if (isLong(message.exchange())
                || isLong(message.routingKey())
                || isLong(properties.contentType())
                || isLong(properties.contentEncoding())
                || isLong(properties.messageId())
                || isLong(properties.correlationId())
                || isLong(properties.replyTo())
                || isLong(properties.type())
                || isLong(properties.appId())) return "a property or the routing key is longer than 255 bytes";
        if (!fits(properties.timestamp())) return "the timestamp is out of range";
        if (isShortText(properties.headers())) return null;
        try {
            int size = writtenSize(properties.headers());
            return frameMax == 0 || size <= frameMax - OTHER_PROPERTIES
                    ? null
                    : "the headers have " + size + " bytes, but must fit in one frame of " + frameMax;
        } catch (IllegalArgumentException | IOException e) {
            return "a header cannot be written: " + e.getMessage();
        }
    }

    /** Uses the client's own writer, because only a write checks all limits, such as the length of a name. */
    private static int writtenSize(Map<String, Object> headers) throws IOException {
        var counter = new DataOutputStream(OutputStream.nullOutputStream());
        new ValueWriter(counter).writeTable(outgoing(headers));
        return counter.size() - Integer.BYTES;
    }

    /** Returns whether all headers are text, which needs no conversion. */
    private static boolean isText(Map<String, Object> headers) {
        for (var value : headers.values()) if (!(value instanceof String)) return false;
        return true;
    }

    /**
     * Returns true for the headers of nearly all messages: they fit in the smallest frame, whatever their characters.
     */
    private static boolean isShortText(Map<String, Object> headers) {
        if (headers.size() > FEW) return false;
        for (var header : headers.entrySet())
            if (header.getKey().length() > SHORT
                    || !(header.getValue() instanceof String text)
                    || text.length() > LONGEST_SHORT_STRING) return false;
        return true;
    }

    private static boolean fits(@Nullable Instant time) {
        return time == null
                || Math.abs(time.getEpochSecond()) < Long.MAX_VALUE / 1_000; // the client needs milliseconds
    }

    private static boolean isLong(@Nullable String text) {
        return text != null && text.length() > SHORT && text.getBytes(UTF_8).length > LONGEST_SHORT_STRING;
    }
}
