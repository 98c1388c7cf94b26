package dev.tidings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event for a {@link Sink}. No upcaster has changed it, and {@link Personal} values are still encrypted. Immutable. */
public interface ForwardedEvent {

    /** Returns all attributes, and the exchange and the routing key. */
    Message<RawData> message();

    /** Returns the attributes and the data as one CloudEvent in JSON. {@link ForeignMessage#cloudEvent(String)} reads it. */
    String cloudEvent();

    /**
     * Returns the value by which the other side should keep the order, such as the message group of SQS. It is the
     * subject. Without one, it is the same for the events of one transaction.
     */
    String key();

    /**
     * Returns the headers to pass on: the trace context, propagated headers, and those that the publisher has declared or
     * set. It omits the attributes, and all values but texts, numbers and booleans.
     */
    Map<String, String> headers();

    /** Returns the id, which is the same for each send of this event. Pass it on, so that the receiver can skip duplicates. */
    default String id() {
        return message().id();
    }

    /** Returns the name of the type, such as {@code order.placed}. */
    default String type() {
        return message().type();
    }

    /** Returns the subject, or null. */
    default @Nullable String subject() {
        return message().subject();
    }

    /** Returns the data alone in bytes: the body that a {@link Codec} has written, or else {@link #data()} in UTF-8. */
    default byte[] bytes() {
        return data().getBytes(UTF_8);
    }

    /** Returns the data alone in JSON, as the publisher wrote it. The body of a {@link Codec} is a string in Base64. */
    default String data() {
        return message().data().text();
    }
}
