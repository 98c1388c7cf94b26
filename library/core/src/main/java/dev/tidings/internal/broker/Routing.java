package dev.tidings.internal.broker;

/** What a broker knows of the way of events, beyond its verdicts. Thread-safe. */
public interface Routing {

    /** For a broker whose verdicts say all that it knows. */
    Routing BY_VERDICT = new Routing() {};

    /** Returns a name for the database of the queues, for {@code work_due}; empty for another broker. It may block. */
    default String location() {
        return "";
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
