package dev.tidings.postgres.internal.jdbc;

import dev.tidings.internal.transaction.ConnectionLimiter;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Connections of the application's pool, for Tidings' own statements.
 *
 * <p>Statements run at READ COMMITTED, whatever the pool's default is. Settings end with their transaction, because a
 * pooler may give the session to another client next. Each wait for an answer has a {@linkplain NetworkTimeouts
 * timeout}. Thread-safe.
 */
public final class Database {

    private static final int NOT_ASKED = -1;
    private static final int MOST_DISCARDED = 5;

    /** The first timeout of the statements that run all the time. They usually take milliseconds. */
    private static final Duration QUICK = Duration.ofSeconds(10);

    private final DataSource dataSource;
    private final Duration timeout;
    private final AbandonedSessions abandoned = new AbandonedSessions();
    private final NetworkTimeouts timeouts = new NetworkTimeouts(abandoned);
    private final HomeDatabase home = new HomeDatabase(this);
    private volatile boolean requiresPrimary;
    private volatile @Nullable Boolean hasOwnSessions; // asked once, and only by a service
    private volatile int level = NOT_ASKED; // isolation level of the pool, read only once

    public Database(DataSource dataSource) {
        this(dataSource, QUICK);
    }

    private Database(DataSource dataSource, Duration timeout) {
        this.dataSource = dataSource;
        this.timeout = timeout;
    }

    /** Returns connections for the requests of people, which may read or change whole tables. */
    public static Database patient(DataSource dataSource) {
        return new Database(dataSource, NetworkTimeouts.LONGEST);
    }

    /** Discards connections to a standby from now on. A service must not read old rows, and a tool may. */
    public void requirePrimary() {
        requiresPrimary = true;
    }

    /** Returns how long a connection may stay out of the pool. HikariCP reports a leak after two seconds at the earliest. */
    public Duration longestLoan() {
        return Duration.ofSeconds(ConnectionLimiter.mayReportLeaks(dataSource) ? 1 : 30);
    }

    public HomeDatabase home() {
        return home;
    }

    public NetworkTimeouts timeouts() {
        return timeouts;
    }

    public interface Work<R extends @Nullable Object> {
        R with(Connection connection) throws SQLException;
    }

    /** Runs one statement in a transaction of its own. */
    public <R extends @Nullable Object> R call(Work<R> work) throws SQLException {
        return call(work, timeout);
    }

    private <R extends @Nullable Object> R call(Work<R> work, Duration first) throws SQLException {
        try (var connection = home.connect()) {
            return callOn(connection, work, first);
        }
    }

    /** Runs one statement as {@link #call} does, on a connection that the caller keeps. */
    public <R extends @Nullable Object> R callOn(Connection kept, Work<R> work) throws SQLException {
        return callOn(kept, work, timeout);
    }

    private <R extends @Nullable Object> R callOn(Connection kept, Work<R> work, Duration first) throws SQLException {
        Work<R> alone =
                connection -> beginsReadCommitted(connection) ? work.with(connection) : transact(connection, work);
        return timeouts.within(work.getClass(), first, kept, open -> autoCommitting(open, alone));
    }

    /** Runs one statement as {@link #call} does, but throws no checked exception. */
    public <R extends @Nullable Object> R ask(Work<R> work) {
        return DatabaseOutage.ask(() -> call(work));
    }

    /** Does the same for a statement that waits for transactions of the application, however long they work. */
    public <R extends @Nullable Object> R askPatiently(Work<R> work) {
        return DatabaseOutage.ask(() -> call(work, NetworkTimeouts.LONGEST));
    }

    /** Runs all statements in one transaction. */
    public <R extends @Nullable Object> R transact(Work<R> work) throws SQLException {
        return borrow(work, connection -> transact(connection, work));
    }

    /** Does the same for statements that read whole tables. */
    public <R extends @Nullable Object> R transactPatiently(Work<R> work) throws SQLException {
        try (var connection = home.connect()) {
            return timeouts.around(
                    work.getClass(),
                    NetworkTimeouts.LONGEST,
                    connection,
                    open -> autoCommitting(open, plain -> transact(plain, work)));
        }
    }

    /** Lends a connection in auto-commit mode, at the pool's own isolation level. */
    public <R extends @Nullable Object> R borrow(Work<R> work) throws SQLException {
        return borrow(work, work);
    }

    /** @param caller the caller's lambda; its class tells one kind of call from another */
    private <R extends @Nullable Object> R borrow(Work<?> caller, Work<R> work) throws SQLException {
        try (var connection = home.connect()) {
            return timeouts.around(caller.getClass(), timeout, connection, open -> autoCommitting(open, work));
        }
    }

    /**
     * Takes a connection from the pool, as the pool has set it up. After a switchover, the pool may be full of read-only
     * ones, and a loop that met one in each pass would pause for minutes.
     */
    public Connection connect() throws SQLException {
        for (int discarded = 1; ; discarded++) {
            try {
                return connectOnce();
            } catch (SQLException e) {
                if (discarded == MOST_DISCARDED || !DatabaseOutage.isReadOnly(e) || e instanceof SQLTransientException)
                    throw e;
            }
        }
    }

    private Connection connectOnce() throws SQLException {
        var connection = dataSource.getConnection();
        try {
            if (requiresPrimary && Standby.isReportedBy(connection))
                timeouts.around(Standby.class, QUICK, connection, Standby::discard);
            return connection;
        } catch (SQLException | RuntimeException | Error e) {
            try (connection) {
                throw e;
            }
        }
    }

    private <R extends @Nullable Object> R autoCommitting(Connection connection, Work<R> work) throws SQLException {
        boolean wasOn = connection.getAutoCommit();
        if (!wasOn) connection.setAutoCommit(true);
        try {
            abandoned.end(connection);
            return work.with(connection);
        } finally {
            if (!wasOn && !connection.isClosed()) connection.setAutoCommit(false);
        }
    }

    private <R extends @Nullable Object> R transact(Connection connection, Work<R> work) throws SQLException {
        boolean readCommitted = beginsReadCommitted(connection);
        connection.setAutoCommit(false);
        try {
            if (!readCommitted) setReadCommitted(connection);
            R result = work.with(connection);
            connection.commit();
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            rollBackBecauseOf(e, connection);
            throw e;
        } finally {
            if (!connection.isClosed()) connection.setAutoCommit(true);
        }
    }

    private boolean beginsReadCommitted(Connection connection) throws SQLException {
        if (level == NOT_ASKED) level = connection.getTransactionIsolation();
        if (requiresPrimary && hasOwnSessions == null)
            hasOwnSessions = Sessions.of(connection) == null || Sessions.isSession(connection);
        // Behind a pooler, a transaction of the application may have left its level in any session.
        return level <= Connection.TRANSACTION_READ_COMMITTED && !Objects.equals(hasOwnSessions, false);
    }

    private static void setReadCommitted(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set transaction isolation level read committed");
        }
    }

    private static void rollBackBecauseOf(Throwable failure, Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }
}
