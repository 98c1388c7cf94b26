package dev.tidings.operations.services;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * At most two connections to a database, lent in the order of the requests. Thread-safe.
 *
 * <p>After a failed login, callers get that failure almost at once, while one thread tries again. So only the first
 * caller waits for a database that is silent.
 */
final class TwoConnections implements DataSource {

    /** A database that is back usually accepts a login within this time. */
    private static final Duration GLANCE = Duration.ofMillis(100);

    private static final String TOO_SLOW = "57014";

    private final BlockingQueue<DataSource> free;
    private final Duration patience;
    private final AtomicReference<@Nullable Thread> probe = new AtomicReference<>();
    private final Runnable closeIdle;
    private volatile @Nullable SQLException down;
    private volatile boolean isClosed;

    /**
     * Each source lends one connection at a time. They may be the same pool.
     *
     * @param closeIdle closes the sessions that the sources keep between two loans
     */
    TwoConnections(DataSource first, DataSource second, Duration patience, Runnable closeIdle) {
        this.closeIdle = closeIdle;
        this.free = new ArrayBlockingQueue<>(2, true, List.of(first, second));
        this.patience = patience;
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (isClosed) throw new SQLException("the connections are closed", "08003");
        try {
            if (down != null) probing().join(GLANCE);
            requireUp();
            var source = take();
            if (down != null) { // the login before this one failed
                free.add(source);
                return getConnection();
            }
            return lend(source);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTransientException("the wait for a connection was interrupted", TOO_SLOW, e);
        }
    }

    /** A connection that is in use ends when it comes back. */
    void close() {
        isClosed = true;
        closeIdle.run();
    }

    private void giveBack(DataSource source) {
        free.add(source);
        if (isClosed) closeIdle.run();
    }

    boolean isDown() {
        return down != null;
    }

    private void requireUp() throws SQLException {
        var failure = down;
        if (failure != null) throw new SQLException(failure.getMessage(), failure.getSQLState(), failure.getCause());
    }

    private DataSource take() throws SQLException, InterruptedException {
        var source = free.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (source != null) return source;
        throw new SQLTransientException("both connections were busy for " + patience.toSeconds() + " s", TOO_SLOW);
    }

    private Connection lend(DataSource source) throws SQLException {
        boolean isLent = false;
        try {
            var connection = Loan.of(source.getConnection(), patience, () -> giveBack(source));
            isLent = true;
            down = null;
            return connection;
        } catch (SQLException e) {
            if (!Thread.currentThread().isInterrupted()) down = e;
            throw e;
        } finally {
            if (!isLent) free.add(source);
        }
    }

    private Thread probing() {
        synchronized (probe) {
            var running = probe.get();
            if (running != null && running.isAlive()) return running;
            var next = Thread.ofVirtual().name("tidings-console-probe").start(this::tryLogin);
            probe.set(next);
            return next;
        }
    }

    private void tryLogin() {
        try {
            lend(take()).close();
        } catch (SQLException | InterruptedException stillDown) {
            // callers get the reason from the field
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("another user");
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        throw new SQLFeatureNotSupportedException("a log writer");
    }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        throw new SQLFeatureNotSupportedException("a login timeout");
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("a logger");
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLException("no wrapper for " + type.getName());
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}
