package dev.tidings.internal.consumer.pipeline;

import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The time of a handler with a timeout. It runs only while the handler works: not while it waits for its connection,
 * and not during the commit. Either the handler {@linkplain #stop stops} it, or it {@linkplain #expire expires}; never
 * both. Thread-safe.
 */
final class HandlerClock {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final Duration timeout;
    private final Environment environment;

    /** Held while the connection is aborted, so that the handler cannot give it to its next borrower meanwhile. */
    private final ReentrantLock lock = new ReentrantLock();

    private boolean isRunning; // guarded by lock, as the following
    private long deadline;
    private @Nullable TakenConnection taken;
    private @Nullable HandlerTimeoutException expiry;

    HandlerClock(Duration timeout, Environment environment) {
        this.timeout = timeout;
        this.environment = environment;
    }

    /** Grants the whole timeout, for a transaction or for the next message of a batch. */
    void start() {
        runFor(timeout.toNanos(), null);
    }

    /** Takes the transaction's connection. The wait for it costs the handler no time. */
    Connection take(Supplier<Connection> source) {
        long left = pause();
        Connection connection = null;
        try {
            connection = source.get();
            return connection;
        } finally {
            runFor(left, connection);
        }
    }

    /** Waits for the pool behind a lazy connection. The time may have stopped already, for the commit. */
    Connection pausedFor(LateConnection.Pool pool) throws SQLException {
        if (!isRunning()) return pool.connect();
        long left = pause();
        try {
            return pool.connect();
        } finally {
            runFor(left, null);
        }
    }

    private boolean isRunning() {
        lock.lock();
        try {
            return isRunning;
        } finally {
            lock.unlock();
        }
    }

    private long pause() {
        lock.lock();
        try {
            requireInTime();
            isRunning = false;
            return deadline - environment.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    private void runFor(long nanos, @Nullable Connection connection) {
        lock.lock();
        try {
            requireInTime();
            if (connection != null) taken = new TakenConnection(connection);
            deadline = environment.nanoTime() + nanos;
            isRunning = true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the time before a commit or a rollback.
     *
     * @throws IllegalStateException if it has expired; nothing may be committed then
     */
    void stop() {
        lock.lock();
        try {
            requireInTime();
            isRunning = false;
            taken = null;
        } finally {
            lock.unlock();
        }
    }

    private void requireInTime() {
        if (expiry != null) throw new IllegalStateException("This transaction has ended: " + expiry.getMessage());
    }

    /** Returns the time until {@link #expire} can succeed. */
    Duration left() {
        lock.lock();
        try {
            if (isRunning) return Duration.ofNanos(deadline - environment.nanoTime());
            return timeout.compareTo(LOOK_AGAIN) < 0 ? timeout : LOOK_AGAIN;
        } finally {
            lock.unlock();
        }
    }

    /** Ends the transaction and interrupts the handler, if its time has run out. Returns null if it has not. */
    @Nullable
    HandlerTimeoutException expire(Thread handler) {
        lock.lock();
        try {
            if (!isRunning || deadline - environment.nanoTime() > 0) return null;
            expiry = HandlerWatch.atPlaceOf(handler, new HandlerTimeoutException(timeout));
            if (taken != null) taken.abort();
            handler.interrupt();
            return expiry;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the connection to its pool, for a handler that does not end after the expiry. */
    void giveConnectionBack() {
        lock.lock();
        try {
            if (taken != null) taken.giveBack();
        } finally {
            lock.unlock();
        }
    }

    void abortConnection() {
        lock.lock();
        try {
            if (taken != null) taken.abort();
        } finally {
            lock.unlock();
        }
    }
}
