package dev.tidings.postgres.internal.jdbc;

import dev.tidings.internal.background.SimulatedTime;
import dev.tidings.postgres.PostgresStore;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deadlines for the answers of the database. The driver has none by default, and waits for ever on a connection that
 * has gone silent.
 *
 * <p>A client cannot tell a silent connection from a slow statement. So each timeout doubles the next one for the same
 * kind of call, until all these calls have been quick for a while. Thread-safe.
 */
public final class NetworkTimeouts {

    /** Only a connection's own {@code socketTimeout} can be longer. */
    static final Duration LONGEST = Duration.ofMinutes(10);

    private static final Logger log = LoggerFactory.getLogger(PostgresStore.class);

    private final Map<Object, Raised> raised = new ConcurrentHashMap<>(); // by kind of call
    private final CallWatch watch = new CallWatch(Duration.ofSeconds(1));
    private final AbandonedSessions abandoned;

    /** @param slowAt the end of the last slow call */
    private record Raised(Duration timeout, long slowAt) {}

    NetworkTimeouts(AbandonedSessions abandoned) {
        this.abandoned = abandoned;
    }

    /**
     * Runs work with a timeout for each answer. After a timeout, the driver has closed the connection.
     *
     * @param kind equal for calls that usually take the same time
     */
    <R extends @Nullable Object> R around(Object kind, Duration first, Connection connection, Database.Work<R> work)
            throws SQLException {
        return bounded(kind, first, connection, false, work);
    }

    /** Does the same with one timeout for the whole work. That costs less, so the calls for each message use it. */
    <R extends @Nullable Object> R within(Object kind, Duration first, Connection connection, Database.Work<R> work)
            throws SQLException {
        return bounded(kind, first, connection, true, work);
    }

    private <R extends @Nullable Object> R bounded(
            Object kind, Duration first, Connection connection, boolean asWhole, Database.Work<R> work)
            throws SQLException {
        if (connection.isWrapperFor(SimulatedTime.class)) return work.with(connection);
        long began = System.nanoTime();
        var slow = raised.get(kind);
        boolean isRaised = slow != null && began - slow.slowAt() < LONGEST.toNanos();
        var timeout = slow != null && isRaised ? slow.timeout() : first;
        int own = connection.getNetworkTimeout();
        boolean applies = own == 0 || (own > timeout.toMillis() && !timeout.equals(LONGEST));
        var session = Sessions.of(connection);
        try {
            R result;
            if (!applies) result = work.with(connection);
            else if (asWhole && session instanceof Connection plain) result = watched(plain, timeout, connection, work);
            else result = onSocket(timeout, own, connection, work);
            if (isRaised && System.nanoTime() - began >= first.toNanos()) keep(kind, timeout);
            return result;
        } catch (SQLException e) {
            if (!isTimeout(e)) throw e;
            if (session != null) abandoned.add(session.getBackendPID());
            if (applies) keep(kind, timeout.multipliedBy(2));
            log.warn(
                    "no answer from the database; closed the connection: timeout={} ms",
                    applies ? timeout.toMillis() : own);
            throw e;
        }
    }

    private static <R extends @Nullable Object> R onSocket(
            Duration timeout, int own, Connection connection, Database.Work<R> work) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
        try {
            return work.with(connection);
        } finally {
            restore(connection, own);
        }
    }

    private <R extends @Nullable Object> R watched(
            Connection session, Duration timeout, Connection connection, Database.Work<R> work) throws SQLException {
        var call = watch.begin(session, timeout);
        R result;
        try {
            result = work.with(connection);
        } catch (SQLException | RuntimeException | Error e) {
            if (call.end()) throw e;
            var late = noAnswer(timeout);
            late.addSuppressed(e);
            throw late;
        }
        if (!call.end()) throw noAnswer(timeout);
        return result;
    }

    /** Looks like the driver's own timeout. */
    private static SQLException noAnswer(Duration timeout) {
        return new SQLException(
                "no answer from the database within " + timeout.toMillis() + " ms",
                PSQLState.CONNECTION_FAILURE.getState(),
                new SocketTimeoutException());
    }

    static boolean isTimeout(SQLException failure) {
        for (var each : failure) if (each instanceof SocketTimeoutException) return true;
        return false;
    }

    private void keep(Object kind, Duration timeout) {
        raised.put(kind, new Raised(timeout.compareTo(LONGEST) < 0 ? timeout : LONGEST, System.nanoTime()));
    }

    /** A failure here must not hide the result of the work, which may be a commit. */
    private static void restore(Connection connection, int millis) {
        try {
            if (!connection.isClosed()) connection.setNetworkTimeout(Runnable::run, millis);
        } catch (SQLException e) {
            log.debug("the connection is gone: {}", e.toString());
        }
    }
}
