package dev.tidings.internal.background;

import dev.tidings.spi.Environment;
import java.time.Duration;

/**
 * Lets a loop leave out its polls while the {@link DueWatch} finds no work for it. The loop still polls every ten
 * seconds, and always if the watch has no recent answer. Thread-safe.
 */
public final class IdlePoll {
    private static final Duration AT_LEAST_EVERY = Duration.ofSeconds(10);

    private final Runnable wake;
    private final Environment environment;
    private long quietUntil; // guarded by this, as the following
    private long polledAt;
    private boolean hasSkipped;

    /** @param wake makes the loop poll */
    public IdlePoll(Runnable wake, Environment environment) {
        this.wake = wake;
        this.environment = environment;
        this.quietUntil = environment.nanoTime();
        this.polledAt = quietUntil;
    }

    /** Returns whether the loop leaves out the poll that is due now. */
    public synchronized boolean skip() {
        long now = environment.nanoTime();
        hasSkipped = now - quietUntil < 0 && now - polledAt < AT_LEAST_EVERY.toNanos();
        if (!hasSkipped) polledAt = now;
        return hasSkipped;
    }

    /** Takes an answer of the watch. If there is work, the loop makes up for its last poll at once. */
    public synchronized void found(boolean hasWork) {
        quietUntil = environment.nanoTime() + (hasWork ? 0 : DueWatch.TRUSTED_FOR.toNanos());
        if (!hasWork || !hasSkipped) return;
        hasSkipped = false;
        wake.run();
    }
}
