package dev.tidings.internal.eventstore;

import dev.tidings.spi.store.ProjectionLog;
import dev.tidings.spi.store.ProjectionLog.Lease;
import org.jspecify.annotations.Nullable;

/**
 * Counts the instances that ended while they handled an event. An attempt counts from its start, until an instance that
 * has survived it takes it back. For one thread.
 *
 * <p>A call without an answer may or may not have taken effect. Then the count becomes too low rather than too high: a
 * harmful event may cost one more instance for each such call. An instance that stops before the database answers
 * again leaves its attempt counted.
 */
final class DeathCount {

    private record Attempt(Lease lease, long position) {}

    private final ProjectionLog log;
    private @Nullable Attempt open;

    DeathCount(ProjectionLog log) {
        this.log = log;
    }

    /** Returns how many attempts at this event have not ended, including this one. */
    int begin(Lease lease, long position) {
        open = new Attempt(lease, position);
        return log.beginAttempt(lease, position);
    }

    /** Takes the open attempt back, if there is one. It stays open if this throws. */
    void survived() {
        if (open == null) return;
        log.endAttempt(open.lease(), open.position());
        open = null;
    }

    /** The shard has passed the event, so its count no longer matters. */
    void passed() {
        open = null;
    }
}
