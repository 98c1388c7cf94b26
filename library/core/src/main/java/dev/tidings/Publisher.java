package dev.tidings;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A publisher of events and commands. It publishes at least once. Messages with the same subject stay in order if one
 * thread publishes them one after another. On Kafka, this holds within each topic.
 *
 * <p>Thread-safe, except for a {@link Transaction}. Every method may throw:
 *
 * <ul>
 *   <li>{@link NotPublishedException} or {@link OutboxFullException} if no message was published. Publish it again
 *       later.
 *   <li>{@link UnconfirmedException} if the message may have been published. Publish it again with the same
 *       {@linkplain PublishOptions#id(String) id}, so that subscribers detect the duplicate.
 *   <li>{@link UnroutableException} if no queue is bound for a command, or for an event that
 *       {@linkplain EventType#subscribers requires a subscriber}. In a transaction with an outbox, the message waits
 *       there instead.
 *   <li>{@link ConfigurationException} if the message's type is not registered.
 *   <li>{@link IllegalArgumentException} if no subscriber could read the message, because its attributes break the
 *       {@link AttributeRules} or its body exceeds the {@link Limits}. Nothing is published.
 * </ul>
 */
public interface Publisher {

    /** Publishes an event and returns its message. Publishing without subscribers is not an error. */
    default <T extends Record> Message<T> publish(T event) {
        return publish(event, PublishOptions.none());
    }

    /** Publishes an event with options. */
    <T extends Record> Message<T> publish(T event, PublishOptions options);

    /** Publishes an object of an {@link EventClass}. */
    default <T> Message<T> publish(T event) {
        return publish(event, PublishOptions.none());
    }

    /** Publishes an object of an {@link EventClass} with options. */
    default <T> Message<T> publish(T event, PublishOptions options) {
        return publish(EventClass.Carrier.wrap(event), options).withData(event);
    }

    /** Publishes events in order, as one batch. This is faster than one call for each event. */
    default <T extends Record> List<Message<T>> publishAll(List<T> events) {
        return publishAll(events, PublishOptions.none());
    }

    /**
     * Publishes events in order, as one batch, with the same options for each.
     *
     * @throws IllegalArgumentException if the options set an id, because each message needs its own
     * @throws NotPublishedException if none of the messages was published
     * @throws UnconfirmedException if some of the messages may have been published
     */
    <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options);

    /** Publishes objects of an {@link EventClass} in order, as one batch. */
    default <T> List<Message<T>> publishAll(Collection<T> events) {
        return publishAll(events, PublishOptions.none());
    }

    /** Publishes objects of an {@link EventClass}, as {@link #publishAll(List, PublishOptions)} does. */
    default <T> List<Message<T>> publishAll(Collection<T> events, PublishOptions options) {
        var given = List.copyOf(events);
        var sent = publishAll(given.stream().map(EventClass.Carrier::wrap).toList(), options);
        return IntStream.range(0, sent.size())
                .mapToObj(i -> sent.get(i).withData(given.get(i)))
                .toList();
    }

    /** Sends a command to its owner. The owner must have started at least once, so that its queue exists. */
    default <C extends Record & Command<?>> Message<C> send(C command) {
        return publish(command, PublishOptions.none());
    }
}
