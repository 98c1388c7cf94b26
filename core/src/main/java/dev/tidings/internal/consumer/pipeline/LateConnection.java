package dev.tidings.internal.consumer.pipeline;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the call of a handler when its framework takes a connection, at the first statement. The framework asks its
 * pool directly, so only the thread connects the two. An instance belongs to one thread.
 */
public final class LateConnection implements AutoCloseable {

    private static final ThreadLocal<@Nullable LateConnection> WATCHING = new ThreadLocal<>();

    private final List<Connection> taken = new ArrayList<>();
    private @Nullable Taker taker;
    private boolean isTaking; // a routing data source may need a connection to find its pool

    private LateConnection() {}

    /** The source of a connection. */
    public interface Pool {
        Connection connect() throws SQLException;
    }

    interface Taker {
        Connection take(Pool pool) throws SQLException;
    }

    /**
     * Takes a connection. It goes through the taker only while the thread holds no other one. A thread that holds one
     * must neither wait in a line nor stop its clock, because others may be waiting for that connection.
     */
    public static Connection from(Pool pool) throws SQLException {
        var watching = WATCHING.get();
        return watching == null || watching.isTaking ? pool.connect() : watching.take(pool);
    }

    /** Notes the connections that this thread takes, until the close. */
    static LateConnection watch() {
        var watching = new LateConnection();
        WATCHING.set(watching);
        return watching;
    }

    /** Until the close, a lazy connection that has none yet fails on this thread, instead of asking its pool. */
    static LateConnection refuse() {
        var watching = watch();
        watching.through(pool -> {
            throw new SQLException("the transaction has no connection yet");
        });
        return watching;
    }

    void through(Taker first) {
        taker = first;
    }

    private Connection take(Pool pool) throws SQLException {
        taken.removeIf(LateConnection::isClosed);
        isTaking = true;
        try {
            var connection = taker != null && taken.isEmpty() ? taker.take(pool) : pool.connect();
            taken.add(connection);
            return connection;
        } finally {
            isTaking = false;
        }
    }

    private static boolean isClosed(Connection connection) {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    @Override
    public void close() {
        WATCHING.remove();
    }
}
