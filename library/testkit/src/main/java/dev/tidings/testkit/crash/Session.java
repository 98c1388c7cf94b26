package dev.tidings.testkit.crash;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A PostgreSQL connection with simulated time. */
final class Session {

    private static final Logger log = LoggerFactory.getLogger(Session.class);

    private final Connection connection;
    private final Came came;
    private final int id;
    private @Nullable Instant told;
    private boolean terminated;
    private volatile boolean working;

    private Session(Connection connection, Came came, int id) {
        this.connection = connection;
        this.came = came;
        this.id = id;
    }

    /** The settings of the connection when it came from its pool. */
    private record Came(boolean autoCommit, String synchronousCommit, String searchPath) {}

    /**
     * Puts the schema of the simulated clocks into the search path, just before the system's schema. Commits do not
     * wait for the disk, because the server does not crash here.
     */
    static Session begin(DataSource dataSource) throws SQLException {
        var connection = dataSource.getConnection();
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_backend_pid(), current_setting('synchronous_commit'),"
                        + " current_setting('search_path')")) {
            row.next();
            var came = new Came(autoCommit, row.getString(2), row.getString(3));
            var session = new Session(connection, came, row.getInt(1));
            session.set("off", came.searchPath() + ", " + OutsideDatabases.SCHEMA + ", pg_catalog");
            return session;
        }
    }

    private void set(String synchronousCommit, String searchPath) throws SQLException {
        try (var statement = connection.prepareStatement(
                "select set_config('synchronous_commit', ?, false), set_config('search_path', ?, false)")) {
            statement.setString(1, synchronousCommit);
            statement.setString(2, searchPath);
            statement.execute();
        }
    }

    Connection connection() {
        return connection;
    }

    int id() {
        return id;
    }

    boolean isWorking() {
        return working;
    }

    <R extends @Nullable Object> R work(Callable<R> work) throws Exception {
        working = true;
        try {
            return work.call();
        } finally {
            working = false;
        }
    }

    /** Sets the simulated time. SET takes no snapshot, so that a transaction can still choose its isolation. */
    void tell(Instant now) throws SQLException {
        var time = now.truncatedTo(ChronoUnit.MICROS);
        if (time.equals(told)) return;
        try (var statement = connection.createStatement()) {
            statement.execute("set " + OutsideDatabases.TIME + " = '" + time + "'");
            told = time;
        } catch (SQLException e) {
            if (!"25P02".equals(e.getSQLState())) throw e; // the transaction has failed already
        }
    }

    /** Forgets the time that was set, because a rollback resets it. */
    void forgets() {
        told = null;
    }

    /**
     * Returns whether a session waits for one of these. Any other blocker ends by itself, as a vacuum or a terminated
     * session does. It counts only after a real minute, so that a schedule cannot hang for ever.
     */
    boolean isBlocked(int other, int[] living) throws SQLException {
        try (var query = connection.prepareStatement("""
            select pg_blocking_pids(?) && ? or exists (
                       select from pg_locks where pid = ? and waitstart < pg_catalog.clock_timestamp() - interval '1 minute')""")) {
            query.setInt(1, other);
            query.setObject(2, living);
            query.setInt(3, other);
            try (var row = query.executeQuery()) {
                row.next();
                return row.getBoolean(1);
            }
        }
    }

    boolean isTerminated() {
        return terminated;
    }

    /** Terminates another session, even during a statement. */
    void terminate(Session other) throws SQLException {
        execute("select pg_terminate_backend(" + other.id + ")");
        other.terminated = true;
    }

    void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    List<String> texts(String sql) throws SQLException {
        var texts = new ArrayList<String>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            while (rows.next()) texts.add(rows.getString(1));
        }
        return texts;
    }

    /** Rolls back the transaction, so that the session can be used again. */
    void rollBack() throws SQLException {
        if (connection.getAutoCommit()) return;
        connection.rollback();
        connection.setAutoCommit(true);
        forgets();
    }

    /** Returns the connection to its pool with the original settings. */
    void end() throws SQLException {
        if (terminated) {
            closeTorn();
            return;
        }
        try (connection) {
            execute("reset " + OutsideDatabases.TIME);
            set(came.synchronousCommit(), came.searchPath());
            if (!came.autoCommit()) connection.setAutoCommit(false);
        }
    }

    private void closeTorn() {
        try {
            connection.close();
        } catch (SQLException e) {
            log.debug("closing a terminated session failed, as expected: {}", e.toString());
        }
    }
}
