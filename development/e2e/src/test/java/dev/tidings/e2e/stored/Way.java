package dev.tidings.e2e.stored;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** The ways in which users migrate. The starter's own tests cover Spring Boot. */
enum Way {
    MIGRATE,
    FLYWAY,
    PRINTED_SQL;

    void upgrade(Sql sql) throws SQLException {
        switch (this) {
            case MIGRATE -> PostgresStore.of(sql.dataSource()).migrate();
            case FLYWAY -> flyway(sql).load().migrate();
            case PRINTED_SQL -> sql.run(Migrations.script("tidings", version(sql)));
        }
    }

    static FluentConfiguration flyway(Sql sql) {
        return Flyway.configure()
                .dataSource(sql.dataSource())
                .locations("classpath:" + Migrations.LOCATION)
                .defaultSchema("tidings")
                .table("tidings_schema_history");
    }

    static int version(Sql sql) {
        return StoreInspection.of(sql.dataSource(), "tidings").version();
    }
}
