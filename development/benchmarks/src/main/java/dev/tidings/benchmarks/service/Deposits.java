package dev.tidings.benchmarks.service;

import java.util.UUID;

/** The publishing service, as its callers see it. Thread-safe. */
public interface Deposits {

    /**
     * Changes the row of an account and publishes one event, in one transaction.
     *
     * @param dueAt from {@link System#nanoTime()}; the event carries it
     * @param batched whether the event is for the subscription with batches; for db-scheduler, whether it waits for the
     *     next poll; for Modulith on Kafka, whether its sender waits for the confirm
     */
    void make(UUID account, long dueAt, boolean batched);

    /** Does the same for the subscription whose handler takes a list. */
    default void makeForList(UUID account, long dueAt) {
        throw new UnsupportedOperationException("this service has no handler that takes a list");
    }
}
