package dev.tidings.rabbitmq;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The time of the next attempt. The first pause is a tenth of a second, and each further one is twice as long. Half of
 * it is random, so that many instances do not return at the same time. Thread-safe.
 */
final class Retry {

    private static final Duration FIRST = Duration.ofMillis(100);
    private static final int MOST_DOUBLINGS = 10;

    private final Duration longest;
    private int failures; // guarded by this
    private long due; // in nanoseconds, while failures > 0; guarded by this

    Retry(Duration longest) {
        this.longest = longest;
    }

    synchronized void failed(long now) {
        long grown = Math.min(longest.toNanos(), FIRST.toNanos() << Math.min(failures, MOST_DOUBLINGS));
        failures++;
        due = now + grown / 2 + ThreadLocalRandom.current().nextLong(grown / 2 + 1);
    }

    /** Forgets all failures, so the next attempt is due at once. */
    synchronized void reset() {
        failures = 0;
    }

    /** @return nanoseconds until the next attempt; 0 if it is due */
    synchronized long waitAt(long now) {
        return failures == 0 ? 0 : Math.max(0, due - now);
    }
}
