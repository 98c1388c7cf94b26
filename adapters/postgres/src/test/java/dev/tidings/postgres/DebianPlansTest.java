package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.postgres.fixtures.GrownTables;
import dev.tidings.postgres.fixtures.OwnSchema;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Debian's PostgreSQL 15 with its default configuration, if it is installed. */
@Tag("release-large")
class DebianPlansTest implements PlansContract {

    @TempDir
    static Path directory;

    private static @Nullable PrivatePostgres server;
    private static @Nullable HikariDataSource one;
    private static @Nullable HikariDataSource others;

    @BeforeAll
    static void startServer() throws Exception {
        assumeTrue(
                PrivatePostgres.isInstalled(PrivatePostgres.POSTGRESQL_15),
                "no PostgreSQL 15 in " + PrivatePostgres.POSTGRESQL_15 + "; `apt-get install postgresql-15` brings it");
        server = PrivatePostgres.start(PrivatePostgres.POSTGRESQL_15, directory);
        one = OwnSchema.pool(server.jdbcUrl(), PrivatePostgres.USER, "");
        one.setMaximumPoolSize(1);
        others = OwnSchema.pool(server.jdbcUrl(), PrivatePostgres.USER, "");
    }

    @AfterEach
    void dropTables() throws Exception {
        GrownTables.dropAll(requireNonNull(others));
    }

    @AfterAll
    static void endServer() {
        if (one != null) one.close();
        if (others != null) others.close();
        if (server != null) server.close();
    }

    @Override
    public DataSource pool() {
        return requireNonNull(one);
    }

    @Override
    public DataSource others() {
        return requireNonNull(others);
    }
}
