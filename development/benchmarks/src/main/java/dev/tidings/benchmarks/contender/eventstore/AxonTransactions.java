package dev.tidings.benchmarks.contender.eventstore;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.axonframework.common.jdbc.ConnectionProvider;
import org.axonframework.common.jdbc.ConnectionWrapperFactory;
import org.axonframework.common.jdbc.ConnectionWrapperFactory.NoOpCloseHandler;
import org.axonframework.common.transaction.Transaction;
import org.axonframework.common.transaction.TransactionManager;
import org.jspecify.annotations.Nullable;

/** Binds transactions to threads, as Spring does for Axon. Thread-safe. */
final class AxonTransactions implements TransactionManager, ConnectionProvider {

    private static final ThreadLocal<@Nullable Connection> OPEN = new ThreadLocal<>();
    private final DataSource pool;

    AxonTransactions(DataSource pool) {
        this.pool = pool;
    }

    /** Ignores close(), because Axon closes the connection after each statement. */
    @Override
    public Connection getConnection() throws SQLException {
        var connection = OPEN.get();
        return connection == null
                ? pool.getConnection()
                : ConnectionWrapperFactory.wrap(connection, new NoOpCloseHandler());
    }

    @Override
    public Transaction startTransaction() {
        if (OPEN.get() != null) return new Joined();
        try {
            var connection = pool.getConnection();
            connection.setAutoCommit(false);
            OPEN.set(connection);
            return new Own(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private record Joined() implements Transaction {

        @Override
        public void commit() {}

        @Override
        public void rollback() {}
    }

    private record Own(Connection connection) implements Transaction {

        @Override
        public void commit() {
            end(Connection::commit);
        }

        @Override
        public void rollback() {
            end(Connection::rollback);
        }

        private void end(End end) {
            OPEN.remove();
            try (connection) {
                end.of(connection);
                connection.setAutoCommit(true);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private interface End {
        void of(Connection connection) throws SQLException;
    }
}
