package dev.tidings.postgres.internal.jdbc;

import dev.tidings.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of connections that have timed out. The server has not heard of their end, and would keep their locks
 * for hours. Thread-safe.
 */
final class AbandonedSessions {

    private static final Logger log = LoggerFactory.getLogger(PostgresStore.class);

    /**
     * Ends a session that waits for its client or for a lock. Returns false if it still works, and no row if it is
     * gone. A session that has got the same process id began its transaction later.
     *
     * <p>It acts as the login. A role that the pool has set can neither see nor end the sessions of its login.
     */
    private static final String END = """
        select set_config('role', 'none', true);
        select case when wait_event in ('ClientRead', 'ClientWrite') or wait_event_type = 'Lock'
                    then pg_terminate_backend(pid) else false end
          from pg_stat_activity
         where pid = ? and usename = session_user and datname = current_database()
           and xact_start < clock_timestamp() - ? * interval '1 ms'""";

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final Queue<Session> sessions = new ConcurrentLinkedQueue<>();
    private volatile long lookedAt = System.nanoTime() - BETWEEN_LOOKS.toNanos();

    private record Session(int pid, long abandonedAt) {}

    void add(int pid) {
        sessions.add(new Session(pid, System.nanoTime()));
    }

    /** @param connection in auto-commit mode */
    void end(Connection connection) throws SQLException {
        if (sessions.isEmpty() || System.nanoTime() - lookedAt < BETWEEN_LOOKS.toNanos()) return;
        lookedAt = System.nanoTime();
        for (var session : List.copyOf(sessions)) if (isOver(session, connection)) sessions.remove(session);
    }

    private static boolean isOver(Session session, Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(END)) {
            statement.setInt(1, session.pid());
            statement.setLong(2, (System.nanoTime() - session.abandonedAt()) / 1_000_000);
            statement.execute();
            statement.getMoreResults();
            try (var row = statement.getResultSet()) {
                return !row.next() || row.getBoolean(1);
            }
        } catch (SQLException e) {
            if (connection.isClosed()) throw e;
            log.warn("cannot end the session of a silent connection: pid={}: {}", session.pid(), e.getMessage());
            return true;
        }
    }
}
