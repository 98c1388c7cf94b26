package dev.tidings.postgres.internal.queues;

import java.time.Duration;
import java.util.UUID;

/** One lease of a client. It ends here before it ends in the database, and never comes back. Thread-safe. */
final class BrokerSession {

    static final int LEASE_MILLIS = 6_000;

    private static final long TRUSTED_NANOS =
            Duration.ofMillis(LEASE_MILLIS - 500).toNanos();

    private final UUID id = UUID.randomUUID();
    private long renewedAt = System.nanoTime(); // guarded by this
    private boolean hasEnded; // guarded by this

    UUID id() {
        return id;
    }

    synchronized boolean isOpen() {
        if (System.nanoTime() - renewedAt > TRUSTED_NANOS) hasEnded = true;
        return !hasEnded;
    }

    /** @param askedAt the time before the renewal was sent */
    synchronized void renewed(long askedAt) {
        if (isOpen()) renewedAt = askedAt;
    }

    synchronized void end() {
        hasEnded = true;
    }
}
