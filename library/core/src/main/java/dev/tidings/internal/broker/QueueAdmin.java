package dev.tidings.internal.broker;

import dev.tidings.BrokerRefusalException;
import dev.tidings.UnavailableException;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes the queues of a started broker, for moves and for operators. Each call
 * blocks for a bounded time, and can be repeated after a failure at any point. It throws {@link UnavailableException} if
 * the broker does not answer, and {@link BrokerRefusalException} with a remedy if it refuses. Thread-safe.
 */
public interface QueueAdmin {

    /** Returns the current figures of any queue. Null only if the broker says that it does not exist. */
    @Nullable
    QueueDepth depthOf(String queue);

    /** As {@link #depthOf}, for a caller that gives an empty queue up. It may read the queue for a moment. */
    default @Nullable QueueDepth provenDepthOf(String queue) {
        return depthOf(queue);
    }

    /** Returns whether anybody reads a queue. It also answers while the store is away. */
    default boolean hasConsumers(String queue) {
        var depth = depthOf(queue);
        return depth != null && depth.consumers() > 0;
    }

    /** Returns whether a queue has work or consumers, also one that only another program knows. */
    default boolean isInUse(String queue) {
        var depth = depthOf(queue);
        return depth != null && (depth.waiting() > 0 || depth.consumers() > 0);
    }

    /** @throws dev.tidings.ConfigurationException if the broker cannot change its queues */
    default void requireMoves() {}

    /** Returns whether queues are positions in a shared log, so that waiting messages come and go with their binding. */
    boolean movesBacklog();

    /** Returns false if a queue may get messages while only some of its bindings are removed. */
    default boolean unbindsAtOnce() {
        return true;
    }

    /**
     * Adds bindings, and then removes others, so that each message reaches at least one of the queues. Leaves alone what
     * the application's settings do not let Tidings declare.
     *
     * <p>If it {@link #movesBacklog}, it creates missing queues, and each added binding also gets the messages that wait
     * for the removed bindings that it overlaps. Otherwise the queues of the added bindings must exist.
     */
    void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added);

    /** Records the owner of a queue unless it has one, and returns the owner. The record outlasts the queue. */
    String claim(String queue, String owner);

    void disown(String queue, String owner);

    /** @throws dev.tidings.ConfigurationException if the broker would drop unread messages of a declared queue */
    default void requireLossless() {}

    /** Deletes a queue with its bindings and messages. Refuses one that has consumers. */
    void delete(String queue);
}
