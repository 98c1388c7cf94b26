package dev.tidings.benchmarks.service;

/** A way in which a service passes the events of a turn. So one warm JVM serves several contenders. */
public enum Variant {
    USUAL,
    /** Tidings: a subscription with batches. */
    BATCHED,
    /** Tidings: a handler that takes a list. */
    LISTS,
    /** Tidings: an ordered queue. */
    ORDERED,
    /** All deposits are for one account. */
    HOT_KEY,
    /** db-scheduler: a task waits for the next poll. */
    POLLING,
    /** Modulith on Kafka: each sender waits for its confirm. */
    WAITING,
    /** Modulith on Kafka: {@code linger.ms=0}, as Tidings has it. */
    NO_LINGER,
    WAITING_NO_LINGER
}
