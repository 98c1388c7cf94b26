package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.background.DueWatch;
import dev.tidings.spi.Environment;
import java.time.Duration;

/** Knows whether this instance may have missed a new binding of another version. Thread-safe. */
final class StoreNews {

    private static final Duration OUTAGE = Duration.ofSeconds(5);

    /** A version that has started during an outage could not announce its bindings. It needs this time to reconnect. */
    private static final Duration AFTER_OUTAGE = Duration.ofMinutes(1);

    private final Environment environment;
    private volatile long heardAt;
    private volatile long doubtsUntil;

    StoreNews(Environment environment) {
        this.environment = environment;
        this.heardAt = environment.nanoTime();
        this.doubtsUntil = heardAt;
    }

    /** Reports an answer to the regular look at the store. For one thread. */
    void heard() {
        long now = environment.nanoTime();
        if (now - heardAt > OUTAGE.toNanos()) doubtsUntil = now + AFTER_OUTAGE.toNanos();
        heardAt = now;
    }

    boolean mayBeMissed() {
        long now = environment.nanoTime();
        return now - heardAt > DueWatch.TRUSTED_FOR.toNanos() || now - doubtsUntil < 0;
    }
}
