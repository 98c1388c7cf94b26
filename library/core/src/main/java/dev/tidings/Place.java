package dev.tidings;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A place in a message of another program that holds a value, such as its type or its id. Immutable.
 *
 * <p>The value is a text or a whole number, in a header also UTF-8 bytes. Anything else, and an empty text, count as
 * no value.
 *
 * @see Subscription#typeFrom
 */
public final class Place {

    private static final Place ROUTING_KEY = new Place("routing-key");
    private static final Place MESSAGE_ID = new Place("message-id");
    private static final Place MESSAGE_TYPE = new Place("message-type");

    private final String text;

    private Place(String text) {
        this.text = text;
    }

    /**
     * Returns a header. As text: {@code header:__TypeId__}. On Kafka, {@code header:kafka-key} is the record's key.
     *
     * @throws IllegalArgumentException unless the name is 1 to 255 visible ASCII characters
     */
    public static Place header(String name) {
        if (!Correlation.isValidId(name))
            throw new IllegalArgumentException("the name of a header must be 1 to 255 visible ASCII characters");
        return new Place("header:" + name);
    }

    /**
     * Returns a field of the body. As text: {@code field:eventId}.
     *
     * @param path the name in the JSON. Dots lead into objects: {@code meta.eventId}
     * @throws IllegalArgumentException if a name in the path is empty
     */
    public static Place field(String path) {
        if (List.of(path.split("\\.", -1)).contains(""))
            throw new IllegalArgumentException("a field needs a name, such as eventId or meta.eventId");
        return new Place("field:" + path);
    }

    /**
     * Returns the routing key. As text: {@code routing-key}. On Kafka, it is the topic, which stands for the one type that
     * the subscription handles there.
     */
    public static Place routingKey() {
        return ROUTING_KEY;
    }

    /**
     * Returns the property {@link MessageProperties#messageId}. As text: {@code message-id}. On Kafka, it is the position
     * of the record, so a message that is sent again has another one.
     */
    public static Place messageId() {
        return MESSAGE_ID;
    }

    /** Returns the property {@link MessageProperties#type}. As text: {@code message-type}. */
    public static Place messageType() {
        return MESSAGE_TYPE;
    }

    /**
     * Returns the same value for each message. As text: {@code constant:customer.created}.
     *
     * @throws IllegalArgumentException if the value is empty
     */
    public static Place constant(String value) {
        if (value.isEmpty()) throw new IllegalArgumentException("a constant needs a value, such as customer.created");
        return new Place("constant:" + value);
    }

    /**
     * Reads the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if it names no place
     */
    public static Place parse(String text) {
        for (var place : List.of(ROUTING_KEY, MESSAGE_ID, MESSAGE_TYPE)) if (place.text.equals(text)) return place;
        var name = text.substring(text.indexOf(':') + 1).strip();
        if (text.startsWith("header:")) return header(name);
        if (text.startsWith("field:")) return field(name);
        if (text.startsWith("constant:")) return constant(name);
        throw new IllegalArgumentException(
                "a place is header:<name>, field:<name>, routing-key, message-id, message-type or constant:<value>");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Place place && text.equals(place.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        return text;
    }
}
