package dev.tidings.internal.eventstore;

import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import org.jspecify.annotations.Nullable;

/**
 * Counts the instances that ended while they read or handled an event. An attempt counts from its start, until an
 * instance that has survived it takes it back. For one thread.
 *
 * <p>A call without an answer may or may not have taken effect. Then the count becomes too low rather than too high: a
 * harmful event may cost one more instance for each such call.
 */
final class DeathCount {

    private record Attempt(Lease lease, long position) {}

    private final ProjectionLog log;
    private @Nullable Attempt open;

    DeathCount(ProjectionLog log) {
        this.log = log;
    }

    /** Returns how many attempts at this event have not ended. */
    int at(Lease lease, long position) {
        open = new Attempt(lease, position); // the default of the store begins one
        int count = log.openAttempts(lease, position);
        open = null;
        return count;
    }

    void begin(Lease lease, long position) throws ShardLease.LostException {
        open = new Attempt(lease, position);
        if (log.beginAttempt(lease, position) > 0) return;
        open = null;
        throw new ShardLease.LostException();
    }

    /** Returns whether the end of this process may count for an event now. */
    boolean isOpen() {
        return open != null;
    }

    /** Takes the open attempt back, if there is one. It stays open if this throws. */
    void survived() {
        var attempt = open;
        if (attempt == null) return;
        boolean wasInterrupted = Thread.interrupted(); // an interrupted virtual thread cannot use a socket
        try {
            log.endAttempt(attempt.lease(), attempt.position());
            open = null;
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    /** The shard has passed the event, so its count no longer matters. */
    void passed() {
        open = null;
    }
}
