package dev.tidings.internal.broker;

import org.jspecify.annotations.Nullable;

/** What a broker knows of the way of events, beyond its verdicts. Thread-safe. */
public interface Routing {

    /** For a broker whose verdicts say all that it knows. */
    Routing BY_VERDICT = new Routing() {};

    enum Reach {
        QUEUE,
        NO_QUEUE,
        UNKNOWN
    }

    /** Returns whether the broker also confirms events that no queue is bound for. Other programs may read them. */
    default boolean isLog() {
        return false;
    }

    /** Returns the reach of a confirmed event, from memory. */
    default Reach reachOf(String exchange, String routingKey) {
        return Reach.QUEUE;
    }

    /** Reads the bindings again, and may block. If that fails, the former ones stay. */
    default void refresh() {}

    /**
     * Tells one broker from another, for the audit.
     *
     * @param name differs only if the brokers differ
     * @param address equal names and equal addresses mean the same broker
     */
    record Identity(String name, String address) {}

    /** Returns null while the broker does not answer. It may block. */
    default @Nullable Identity identity() {
        return null;
    }

    /** Returns whether Tidings makes all bindings that the queue declares. */
    default boolean binds(String queue) {
        return true;
    }

    /** Returns whether the broker may drop an unread event of this exchange, as from a compacted topic. */
    default boolean mayDrop(String exchange) {
        return false;
    }

    /** Returns a sentence that names a further cause of a missing queue, or an empty text. */
    default String advice() {
        return "";
    }
}
