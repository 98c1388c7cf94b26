package dev.tidings.internal.ports;

/** What a broker knows of events without a queue, beyond its verdicts. Thread-safe. */
public interface Routing {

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

    /** Returns a sentence that names a further cause of a missing queue, or an empty text. */
    default String advice() {
        return "";
    }
}
