package dev.tidings.operations.services;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A borrowed connection whose statements have a timeout.
 *
 * <p>The driver cancels a late statement. A setting of the session would not do: behind a pooler or in the
 * application's pool, it would stay for the next client.
 */
final class Loan implements InvocationHandler {

    private final Connection connection;
    private final int seconds;
    private final Runnable ended;
    private final AtomicBoolean isOpen = new AtomicBoolean(true);
    private final int ownNetworkTimeout;
    private final boolean ownAutoCommit;

    private Loan(Connection connection, Duration timeout, Runnable ended) throws SQLException {
        this.connection = connection;
        this.seconds = Math.toIntExact(Math.max(1, timeout.toSeconds()));
        this.ended = ended;
        this.ownNetworkTimeout = connection.getNetworkTimeout();
        this.ownAutoCommit = connection.getAutoCommit();
    }

    /** @param ended runs once, when the borrower closes the connection */
    static Connection of(Connection connection, Duration timeout, Runnable ended) throws SQLException {
        try {
            var loan = new Loan(connection, timeout, ended);
            connection.setNetworkTimeout(
                    Runnable::run, Math.toIntExact(silence(timeout).toMillis()));
            connection.setAutoCommit(true);
            return (Connection)
                    Proxy.newProxyInstance(Loan.class.getClassLoader(), new Class<?>[] {Connection.class}, loan);
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    /** Returns how long a connection may be silent. A cancelled statement has answered by then. */
    static Duration silence(Duration timeout) {
        return timeout.plusSeconds(2);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("close")) {
            if (isOpen.getAndSet(false)) end();
            return null;
        }
        try {
            var result = method.invoke(connection, arguments);
            if (result instanceof Statement statement) statement.setQueryTimeout(seconds);
            return result;
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    private void end() {
        try (connection) {
            if (!connection.getAutoCommit()) connection.rollback();
            connection.setAutoCommit(ownAutoCommit);
            connection.setNetworkTimeout(Runnable::run, ownNetworkTimeout);
        } catch (SQLException broken) {
            // Its source replaces it. The borrower's work is done, or has failed with a better reason.
        } finally {
            ended.run();
        }
    }
}
