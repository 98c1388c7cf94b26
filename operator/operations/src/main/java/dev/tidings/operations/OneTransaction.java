package dev.tidings.operations;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Joins calls that each borrow a connection and commit into one transaction. It lends the same connection to all of
 * them, and ignores their commits. If one of them rolls back, nothing commits.
 */
final class OneTransaction {

    private final Connection connection;
    private boolean isRolledBack;

    private OneTransaction(Connection connection) {
        this.connection = connection;
    }

    interface Work {
        long with(DataSource shared) throws SQLException;
    }

    static long run(DataSource database, Work work) throws SQLException {
        try (var connection = database.getConnection()) {
            boolean wasOn = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try {
                return new OneTransaction(connection).commit(work);
            } finally {
                if (!connection.isClosed()) connection.setAutoCommit(wasOn);
            }
        }
    }

    private long commit(Work work) throws SQLException {
        try {
            execute("set transaction isolation level read committed");
            var lent = proxy(Connection.class, (proxy, method, arguments) -> onConnection(method, arguments));
            long result = work.with(proxy(DataSource.class, (proxy, method, arguments) -> {
                if (method.getName().equals("getConnection")) return lent;
                throw new UnsupportedOperationException(method.getName());
            }));
            if (isRolledBack) return refusal(result);
            // After an error that the work has caught, the driver's commit would roll back without a word.
            execute("select");
            connection.commit();
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            try {
                connection.rollback();
            } catch (SQLException another) {
                e.addSuppressed(another);
            }
            throw e;
        }
    }

    /** A call may roll back and then answer that it has changed nothing. That is no failure. */
    private long refusal(long changed) throws SQLException {
        if (changed != 0) throw new SQLException("a part of the change was rolled back", "40000");
        connection.rollback();
        return 0;
    }

    private void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private @Nullable Object onConnection(Method method, Object @Nullable [] arguments) throws Throwable {
        switch (method.getName()) {
            case "commit", "close", "setAutoCommit" -> {
                return null;
            }
            case "getTransactionIsolation" -> {
                return Connection.TRANSACTION_READ_COMMITTED;
            }
            case "rollback" -> isRolledBack |= arguments == null;
            default -> {}
        }
        try {
            return method.invoke(connection, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(OneTransaction.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
