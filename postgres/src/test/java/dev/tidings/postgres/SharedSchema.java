package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Empty tables for each test that changes only rows. The tables are created once for the JVM, because a mutation run
 * starts a test class thousands of times.
 */
final class SharedSchema implements BeforeEachCallback, AfterEachCallback {

    private static HikariDataSource pool = SharedDatabase.pool();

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
            pool = SharedDatabase.pool();
            tables = null;
        }
    }
}
