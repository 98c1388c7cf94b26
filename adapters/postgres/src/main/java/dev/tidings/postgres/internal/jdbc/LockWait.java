package dev.tidings.postgres.internal.jdbc;

import java.time.Duration;

/**
 * The lock timeout for changes of tables. All other statements on the table queue behind such a change, so it waits for
 * milliseconds only. After a timeout, it pauses for a thousand times as long and then waits twice as long. Thread-safe.
 */
public final class LockWait {

    private static final Duration FIRST = Duration.ofMillis(50);
    private static final Duration LONGEST = Duration.ofMillis(200);
    private static final int PAUSES_PER_WAIT = 1_000;

    private Duration wait = FIRST; // all fields are guarded by this
    private long nextTry = System.nanoTime();

    /** Returns whether the pause is over. */
    public synchronized boolean isOver() {
        return System.nanoTime() - nextTry >= 0;
    }

    public synchronized int millis() {
        return Math.toIntExact(wait.toMillis());
    }

    public synchronized void sufficed() {
        wait = FIRST;
    }

    public synchronized void wasTooShort() {
        nextTry = System.nanoTime() + wait.toNanos() * PAUSES_PER_WAIT;
        wait = wait.multipliedBy(2).compareTo(LONGEST) < 0 ? wait.multipliedBy(2) : LONGEST;
    }
}
