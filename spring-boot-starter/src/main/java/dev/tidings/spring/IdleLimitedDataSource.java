package dev.tidings.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Connections for Flyway that lose their locks if the process freezes. No callback of Flyway runs in the transaction
 * that holds its own lock, and a setting of the session would go back to the application's pool.
 */
final class IdleLimitedDataSource extends DelegatingDataSource {

    IdleLimitedDataSource(DataSource target) {
        super(target);
    }

    @Override
    public Connection getConnection() throws SQLException {
        var connection = super.getConnection();
        return (Connection) Proxy.newProxyInstance(
                IdleLimitedDataSource.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> call(connection, method, arguments));
    }

    private static @Nullable Object call(Connection connection, Method method, Object @Nullable [] arguments)
            throws Throwable {
        if (method.getName().equals("close")) {
            try (connection) {
                if (!connection.isClosed() && !connection.getAutoCommit()) connection.rollback();
            }
            return null;
        }
        try {
            var result = method.invoke(connection, arguments);
            // Flyway begins each transaction with this call.
            if (method.getName().equals("setAutoCommit") && !connection.getAutoCommit()) limit(connection);
            return result;
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    private static void limit(Connection transaction) throws SQLException {
        try (var statement = transaction.createStatement()) {
            statement.execute("set local idle_in_transaction_session_timeout to '30s'");
        }
    }
}
