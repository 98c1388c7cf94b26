package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Empty tables for each test that changes only rows. The tables are created once for the JVM, because a mutation run
 * starts a test class thousands of times.
 */
final class SharedSchema implements BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private static HikariDataSource pool = newPool();

    private static @Nullable OwnSchema tables;

    OwnSchema get() {
        return Objects.requireNonNull(tables, "no test is running");
    }

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
        if (tables == null) tables = OwnSchema.in(pool);
        else tables.empty();
    }

    /** A failed test may have left open transactions, whose locks would stop the next test. */
    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent()
                && pool.getHikariPoolMXBean().getActiveConnections() > 0) {
            pool.close();
            pool = newPool();
            tables = null;
        }
    }

    /** Leaves no session behind, because some tests look at all sessions of the server. */
    @Override
    public void afterAll(ExtensionContext context) {
        if (pool.isRunning()) pool.getHikariPoolMXBean().softEvictConnections();
    }

    private static HikariDataSource newPool() {
        var fresh = SharedDatabase.pool();
        fresh.setMinimumIdle(0);
        return fresh;
    }
}
