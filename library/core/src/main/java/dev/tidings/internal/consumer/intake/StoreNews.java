package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.background.DueWatch;
import dev.tidings.spi.Environment;
import java.time.Duration;

/** Knows whether this instance may have missed a new binding of another version. Thread-safe. */
final class StoreNews {

    /** A version that starts during an outage binds a queue without an announcement, if nobody reads it. It needs this time to reconnect. */
    private static final Duration AFTER_OUTAGE = Duration.ofMinutes(1);

    private final Environment environment;
    private volatile long heardAt;
    private volatile long doubtsUntil;
    private boolean hasHeard;

    StoreNews(Environment environment) {
        this.environment = environment;
        this.heardAt = environment.nanoTime();
        this.doubtsUntil = heardAt;
    }

    /** Reports an answer to the regular look at the store. For one thread. */
    void heard() {
        long now = environment.nanoTime();
        if (hasHeard && isLate(now)) doubtsUntil = now + AFTER_OUTAGE.toNanos();
        heardAt = now;
        hasHeard = true;
    }

    boolean mayBeMissed() {
        long now = environment.nanoTime();
        return isLate(now) || now - doubtsUntil < 0;
    }

    private boolean isLate(long now) {
        return now - heardAt > DueWatch.TRUSTED_FOR.toNanos();
    }
}
