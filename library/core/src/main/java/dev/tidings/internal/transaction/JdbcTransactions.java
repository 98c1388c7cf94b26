package dev.tidings.internal.transaction;

import dev.tidings.UnavailableException;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.WorkThread;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transactions with one connection each, taken at first use. They run at read committed, even if the pool has a
 * stricter default.
 */
public final class JdbcTransactions implements Transactions {

    private static final Logger log = LoggerFactory.getLogger(Transactions.class);

    private static final int NOT_ASKED = -1;

    private final DataSource pool;
    private final DatabaseOutage.Query<Connection> connect;
    private volatile int level = NOT_ASKED; // of the pool's connections; asked once, to save round trips

    public JdbcTransactions(DataSource pool, DatabaseOutage.Query<Connection> connect) {
        this.pool = pool;
        this.connect = connect;
    }

    @Override
    public int poolSize() {
        return ConnectionLimiter.sizeOf(pool);
    }

    @Override
    public boolean dependOnThread() {
        return !ConnectionLimiter.isPlainPool(pool);
    }

    @Override
    public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
        var connection = new LazyConnection();
        try {
            R result = runAndCommit(work, connection);
            connection.giveBack();
            return result;
        } catch (Exception e) {
            throw DatabaseOutage.asUnavailable(e);
        }
    }

    private Connection begun(Connection opened) throws SQLException {
        if (level == NOT_ASKED) level = opened.getTransactionIsolation();
        opened.setAutoCommit(false);
        if (level > Connection.TRANSACTION_READ_COMMITTED) {
            try (var statement = opened.createStatement()) {
                statement.execute("set transaction isolation level read committed");
            }
        }
        return opened;
    }

    private static <R extends @Nullable Object> R runAndCommit(Work<R> work, LazyConnection connection)
            throws Exception {
        try {
            R result = work.run(connection);
            connection.commit();
            return result;
        } catch (Exception | Error e) {
            connection.rollBackBecauseOf(e);
            throw e;
        }
    }

    private final class LazyConnection implements Begun {

        private final WorkThread work = new WorkThread();
        private @Nullable Connection connection;
        private boolean cameWithAutoCommit;

        @Override
        public Connection get() {
            work.requireUnderWay();
            if (connection == null) connection = open();
            return connection;
        }

        private Connection open() {
            try {
                return begunOrClosed(connect.run());
            } catch (SQLException e) {
                throw new UnavailableException("no database connection: " + e.getMessage(), e);
            }
        }

        private Connection begunOrClosed(Connection opened) throws SQLException {
            try {
                cameWithAutoCommit = opened.getAutoCommit();
                return begun(opened);
            } catch (SQLException | RuntimeException | Error e) {
                close(opened, e);
                throw e;
            }
        }

        void commit() throws Exception {
            work.end();
            if (connection == null) return;
            try {
                connection.commit();
            } catch (SQLException e) {
                throw DatabaseOutage.asUnconfirmed(e);
            }
        }

        /** Keeps the first failure: without a connection, rollback and close fail too. */
        void rollBackBecauseOf(Throwable failure) {
            work.end();
            if (connection == null) return;
            try {
                connection.rollback();
                connection.setAutoCommit(cameWithAutoCommit);
            } catch (SQLException | RuntimeException | Error e) {
                suppress(e, failure);
            } finally {
                close(connection, failure);
            }
        }

        /** A lost connection does not undo the commit, so the work has succeeded. */
        void giveBack() {
            if (connection == null) return;
            try (var committed = connection) {
                committed.setAutoCommit(cameWithAutoCommit);
            } catch (SQLException | RuntimeException | Error e) {
                log.warn("a connection was lost after its commit: {}", e.toString());
            }
        }

        private static void close(Connection connection, Throwable failure) {
            try {
                connection.close();
            } catch (SQLException | RuntimeException | Error e) {
                suppress(e, failure);
            }
        }

        /** The JVM may throw the same OutOfMemoryError twice, and no exception may suppress itself. */
        private static void suppress(Throwable later, Throwable failure) {
            if (!later.equals(failure)) failure.addSuppressed(later);
        }
    }
}
