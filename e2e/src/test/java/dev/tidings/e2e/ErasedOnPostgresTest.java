package dev.tidings.e2e;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.store.Store;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class ErasedOnPostgresTest extends ErasedStaysErasedCases {

    private static PooledDatabase database;
    private Store store;

    @BeforeAll
    static void startDatabase(@TempDir Path directory) throws SQLException {
        database = new PooledDatabase(directory);
    }

    @AfterAll
    static void stopDatabase() {
        database.close();
    }

    @BeforeEach
    void createTables() throws SQLException {
        database.run("drop schema if exists tidings cascade");
        database.run(Migrations.script("tidings"));
        store = PostgresStore.of(database.pool());
    }

    @Override
    Store store() {
        return store;
    }

    @Override
    DataSource dataSource() {
        return database.pool();
    }
}
