package dev.tidings.spring.internal.store;

import dev.tidings.TidingsException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The store's connections after a start without the database. The first caller that reaches the database runs the
 * migration. Until it succeeds, the store sees an outage, so messages wait and use up no attempts. Thread-safe.
 */
final class DeferredMigration extends DelegatingDataSource {

    private static final Logger log = LoggerFactory.getLogger(DeferredMigration.class);

    private final Runnable migration;
    private final Lock turn = new ReentrantLock();
    private volatile boolean isDone;
    private volatile String obstacle = "their migration is running";

    DeferredMigration(DataSource pool, Runnable migration) {
        super(pool);
        this.migration = migration;
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (!isDone) {
            requireDatabase();
            if (!tryToMigrate())
                throw new SQLTransientConnectionException("the tables of Tidings are not ready: " + obstacle);
        }
        return super.getConnection();
    }

    private void requireDatabase() throws SQLException {
        try (var connection = super.getConnection()) {
            connection.getMetaData(); // a lazy connection connects only now
        }
    }

    private boolean tryToMigrate() {
        if (!turn.tryLock()) return isDone;
        try {
            if (!isDone) migration.run();
            isDone = true;
        } catch (TidingsException e) {
            var reason = String.valueOf(e.getMessage());
            if (!reason.equals(obstacle)) log.error("tables not migrated; messages wait, trying again: {}", reason);
            obstacle = reason;
        } finally {
            turn.unlock();
        }
        return isDone;
    }
}
