package dev.tidings.console.browser;

import dev.tidings.console.TestDatabase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import org.postgresql.ds.PGSimpleDataSource;

/** A minimal pool. With a new connection for each poll, five services would take most of the test's time. */
@SuppressWarnings("serial")
final class KeptConnections extends PGSimpleDataSource implements AutoCloseable {

    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

    KeptConnections(TestDatabase database) {
        setUrl(database.url());
        setUser(database.server().user());
        setPassword(database.server().password());
    }

    @Override
    public Connection getConnection() throws SQLException {
        var kept = idle.poll();
        var connection = kept == null ? super.getConnection() : kept;
        var isReturned = new AtomicBoolean();
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        if (!isReturned.getAndSet(true)) keep(connection);
                        return null;
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void keep(Connection connection) throws SQLException {
        if (connection.isClosed()) return;
        if (!connection.getAutoCommit()) connection.rollback();
        connection.setAutoCommit(true);
        connection.setReadOnly(false);
        connection.setNetworkTimeout(Runnable::run, 0);
        idle.push(connection);
    }

    @Override
    public void close() throws SQLException {
        for (var connection : idle) connection.close();
    }
}
