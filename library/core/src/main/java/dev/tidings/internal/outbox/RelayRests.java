package dev.tidings.internal.outbox;

import dev.tidings.internal.store.OutboxRecords;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets rows gather between two passes of the relay, while its instance is under {@link Pressure}. Any thread may
 * {@link #hurry} and ask {@link #isResting}. The other methods are for the relay's thread.
 */
final class RelayRests {

    private static final long BETWEEN_PASSES = Duration.ofMillis(50).toNanos();

    private final Pressure pressure;
    private final AtomicBoolean isHurried = new AtomicBoolean();
    private volatile boolean isResting;
    private boolean mayRest;
    private long passedAt;

    RelayRests(Pressure pressure) {
        this.pressure = pressure;
    }

    /** Skips the current or the next rest. The caller then wakes the relay. */
    void hurry() {
        isHurried.set(true);
    }

    /** Returns whether the relay will soon begin a pass by itself. */
    boolean isResting() {
        return isResting && !isHurried.get();
    }

    /** Returns the time until the next pass. With zero, that pass begins. */
    Duration untilPass(long now) {
        long left = passedAt + BETWEEN_PASSES - now;
        isResting = !isHurried.getAndSet(false) && mayRest && left > 0 && pressure.isOn();
        if (isResting) return Duration.ofNanos(left);
        passedAt = now;
        return Duration.ZERO;
    }

    /** A claim that has used half of its room may have left rows. */
    void claimed(OutboxRecords.Claim claim, OutboxRecords.Limit room) {
        long bytes = 0;
        for (var row : claim.rows()) bytes += row.pending().message().body().length;
        mayRest = claim.complete() && 2L * claim.rows().size() < room.rows() && 2 * bytes < room.bytes();
    }
}
