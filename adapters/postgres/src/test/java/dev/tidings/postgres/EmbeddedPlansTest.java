package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.postgres.fixtures.GrownTables;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** PostgreSQL 18. {@link DebianPlansTest} checks the plans of PostgreSQL 15, which are harder to get right. */
@Tag("release-versions")
class EmbeddedPlansTest implements PlansContract {

    private static HikariDataSource one;
    private static HikariDataSource others;

    @BeforeAll
    static void openPools() {
        var server = SharedDatabase.server();
        one = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
        one.setMaximumPoolSize(1);
        others = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
    }

    @AfterEach
    void dropTables() throws Exception {
        GrownTables.dropAll(others);
    }

    @AfterAll
    static void closePools() {
        one.close();
        others.close();
    }

    @Override
    public DataSource pool() {
        return one;
    }

    @Override
    public DataSource others() {
        return others;
    }
}
