package dev.tidings.internal.consumer.pipeline;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Tells the call of a handler when its framework takes the connection, at the first statement. The framework asks its
 * pool directly, so only the thread connects the two.
 */
public final class LateConnection {

    private static final ThreadLocal<@Nullable Taker> TAKER = new ThreadLocal<>();

    private LateConnection() {}

    /** The source of a connection. */
    public interface Pool {
        Connection connect() throws SQLException;
    }

    interface Taker {
        Connection take(Pool pool) throws SQLException;
    }

    /** Takes a connection. Only the first one of a handler's transaction goes through its taker. */
    public static Connection from(Pool pool) throws SQLException {
        var taker = TAKER.get();
        if (taker == null) return pool.connect();
        var connection = taker.take(pool);
        TAKER.remove();
        return connection;
    }

    static void expect(Taker taker) {
        TAKER.set(taker);
    }

    static void expectNone() {
        TAKER.remove();
    }
}
