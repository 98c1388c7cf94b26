package dev.tidings.internal.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.spi.MessageType;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The headers that hold the attributes of a CloudEvent in binary mode.
 *
 * @see <a href="https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/amqp-protocol-binding.md">AMQP binding</a>
 */
public final class BinaryHeaders {

    /** Spring AMQP's header for the class of the data. */
    public static final String TYPE_ID = "__TypeId__";

    /** The prefix beside a body in the short form. With another one, readers would take the body for the data. */
    public static final String BESIDE_SHORT_FORM = "tidings-ce-";

    private static final String PREFIX = "cloudEvents_";
    private static final String OTHER_PREFIX = "cloudEvents:";

    /** A copy in a dead letter queue keeps its headers only up to twice this size. */
    private static final int MOST_BYTES = 32 * 1024;

    private BinaryHeaders() {}

    /** Returns the headers of the required attributes, and of the subject if there is one. */
    public static Map<String, Object> of(String id, String source, String type, @Nullable String subject) {
        var headers = new HashMap<String, Object>();
        put(headers, "specversion", "1.0");
        put(headers, "id", id);
        put(headers, "source", source);
        put(headers, "type", type);
        put(headers, "subject", subject);
        return headers;
    }

    /**
     * Returns all headers of a message to publish.
     *
     * @param others the headers that it has in structured mode too
     * @throws IllegalArgumentException if they are too large
     */
    static Map<String, Object> of(
            Message<?> message, MessageType type, Map<String, Object> others, boolean isShortForm) {
        var headers = of(message);
        if (isShortForm) headers = besideShortForm(headers);
        headers.putAll(others);
        headers.putAll(type.headers());
        if (type.isEventClass())
            headers.replace(
                    TYPE_ID,
                    type.javaClass().getName(),
                    message.data().getClass().getName());
        requireSize(message, headers, "Use fewer or shorter extensions");
        return headers;
    }

    /** Returns the headers of all attributes. */
    public static Map<String, Object> of(Message<?> message) {
        var headers = of(message.id(), message.source().toString(), message.type(), message.subject());
        put(headers, "time", message.time());
        put(headers, "dataschema", message.dataschema());
        put(headers, "correlationid", message.correlationId());
        put(headers, "causationid", message.causationId());
        for (var each : message.extensions().entrySet()) put(headers, each.getKey(), each.getValue());
        return headers;
    }

    /** Returns all attributes by their own names. */
    public static Map<String, String> attributesOf(Message<?> message) {
        var attributes = new HashMap<String, String>();
        of(message).forEach((header, value) -> attributes.put(header.substring(PREFIX.length()), value.toString()));
        return attributes;
    }

    /** @throws IllegalArgumentException if the headers are too large */
    public static void requireSize(Message<?> message, Map<String, Object> headers, String remedy) {
        int bytes = 0;
        for (var header : headers.entrySet())
            bytes += header.getKey().length() + header.getValue().toString().getBytes(UTF_8).length;
        if (bytes > MOST_BYTES)
            throw new IllegalArgumentException(message.type() + ": the headers would have " + bytes
                    + " bytes; the limit is " + MOST_BYTES + ". " + remedy);
    }

    private static Map<String, Object> besideShortForm(Map<String, Object> attributes) {
        var headers = new HashMap<String, Object>();
        attributes.forEach((name, value) -> headers.put(BESIDE_SHORT_FORM + name.substring(PREFIX.length()), value));
        return headers;
    }

    /** Returns whether the headers hold attributes. */
    public static boolean areIn(MessageProperties properties) {
        for (var name : properties.headers().keySet()) if (isAttribute(name)) return true;
        return false;
    }

    public static boolean isAttribute(String header) {
        return header.startsWith(PREFIX) || header.startsWith(OTHER_PREFIX);
    }

    /** Returns null if the headers name no type. */
    public static @Nullable String typeIn(MessageProperties properties) {
        var type = properties.text(PREFIX + "type");
        return type != null ? type : properties.text(OTHER_PREFIX + "type");
    }

    /** Returns the subject in headers that this class has written, or null. */
    public static @Nullable String subjectIn(MessageProperties properties) {
        return properties.text(PREFIX + "subject");
    }

    private static void put(Map<String, Object> headers, String attribute, @Nullable Object value) {
        if (value != null) headers.put(PREFIX + attribute, value.toString());
    }
}
