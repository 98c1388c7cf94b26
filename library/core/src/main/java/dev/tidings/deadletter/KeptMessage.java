package dev.tidings.deadletter;

import org.jspecify.annotations.Nullable;

/** The attributes and the origin of a stored message. An attribute is null if it is missing or unreadable. */
public interface KeptMessage {

    /** Returns the queue that delivered the message. */
    String queue();

    /** Returns the exchange; empty means the default exchange. */
    String exchange();

    /** Returns the routing key. */
    String routingKey();

    /** Returns the application that published the message. */
    @Nullable
    String source();

    /** Returns the id, unique within the source. */
    @Nullable
    String id();

    /** Returns the type, such as {@code user.created}. */
    @Nullable
    String type();

    /** Returns the id of the thing that the message is about. */
    @Nullable
    String subject();

    /** Returns the id that all messages of one business transaction share. */
    @Nullable
    String correlationId();
}
