package dev.tidings.benchmarks.service;

import java.util.UUID;

/** The publishing service, as its callers see it. Thread-safe. */
public interface Deposits {

    /**
     * Changes the row of an account and publishes one event, in one transaction.
     *
     * @param dueAt from {@link System#nanoTime()}; the event carries it
     */
    void make(UUID account, long dueAt, Variant variant);
}
