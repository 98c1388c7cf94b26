package dev.tidings.internal.consumer;

import java.util.Set;

/** Tells the other instances of a queue of new bindings, so that they keep the order with those events (ADR 56). */
public interface Announcer {

    /** Returns the queues that follow links. */
    Set<String> linkedQueues();

    /** Call it before the broker gets the bindings. If one is new, it waits until the other instances know of it. */
    void announce();

    /** Sets the queues whose bindings the broker still lacks. They get no start, and are not read. Does not block. */
    void awaitBindingsOf(Set<String> queues);
}
