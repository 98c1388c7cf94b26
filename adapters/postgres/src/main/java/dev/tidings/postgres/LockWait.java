package dev.tidings.postgres;

import java.time.Duration;

/**
 * The lock timeout for changes of tables. All other statements on the table queue behind such a change, so it waits for
 * milliseconds only. After a timeout, it pauses for a thousand times as long and then waits twice as long. Thread-safe.
 */
final class LockWait {

    private static final Duration FIRST = Duration.ofMillis(50);
    private static final Duration LONGEST = Duration.ofMillis(200);
    private static final int PAUSES_PER_WAIT = 1_000;

    private Duration wait = FIRST; // all fields are guarded by this
    private long nextTry = System.nanoTime();

    /** Returns whether the pause is over. */
    synchronized boolean isOver() {
        return System.nanoTime() - nextTry >= 0;
    }

    synchronized int millis() {
        return Math.toIntExact(wait.toMillis());
    }

    synchronized void sufficed() {
        wait = FIRST;
    }

    synchronized void wasTooShort() {
        nextTry = System.nanoTime() + wait.toNanos() * PAUSES_PER_WAIT;
        wait = wait.multipliedBy(2).compareTo(LONGEST) < 0 ? wait.multipliedBy(2) : LONGEST;
    }
}
