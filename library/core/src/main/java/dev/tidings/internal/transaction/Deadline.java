package dev.tidings.internal.transaction;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The time of a handler. It runs only while the handler works: not while it waits for its connection, and not during the
 * commit. Either the handler {@linkplain #stop stops} it, or it {@linkplain #expire expires}; never both. Thread-safe.
 */
public final class Deadline {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final Duration timeout;
    private final Environment environment;

    /** Held while the connection is aborted, so that the handler cannot give it to its next borrower meanwhile. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile @Nullable Long end; // null while the time stands still
    private boolean hasExpired;

    public Deadline(Duration timeout, Environment environment) {
        this.timeout = timeout;
        this.environment = environment;
    }

    /** Grants the whole timeout, for a transaction or for the next message of a batch. */
    public void start() {
        runFor(timeout);
    }

    /** Returns the time that was left, or null if it stood still. */
    public @Nullable Duration stop() {
        return runFor(null);
    }

    /** @throws IllegalStateException if the time has expired; nothing may be committed then */
    @Nullable
    Duration runFor(@Nullable Duration time) {
        lock.lock();
        try {
            if (hasExpired)
                throw new IllegalStateException(
                        "This transaction has ended: the handler did not return within " + timeout.toMillis() + " ms");
            var left = end == null ? null : left();
            end = time == null ? null : environment.nanoTime() + time.toNanos();
            return left;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the time until {@link #expire} can succeed. */
    public Duration left() {
        var nanos = end;
        if (nanos != null) return Duration.ofNanos(nanos - environment.nanoTime());
        return timeout.compareTo(LOOK_AGAIN) < 0 ? timeout : LOOK_AGAIN;
    }

    /**
     * Runs the abort and returns true, if the time has run out.
     *
     * @param isForced whether any time that is running has run out
     */
    public boolean expire(boolean isForced, Runnable abort) {
        lock.lock();
        try {
            if (end == null || (!isForced && left().isPositive())) return false;
            hasExpired = true;
            abort.run();
            return true;
        } finally {
            lock.unlock();
        }
    }
}
