package dev.tidings.spring;

import dev.tidings.ConfigurationException;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.StoreInspection;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/** Migration of the store's tables with Flyway. Their history is separate from that of the application's migrations. */
final class FlywayMigration implements StoreMigration {

    static final String HISTORY = "tidings_schema_history";

    private final boolean isChosenWay;

    FlywayMigration() {
        this(false);
    }

    /**
     * @param isChosenWay whether the application configured these connections for its migrations. Then a pooler is
     *     accepted, because it may be in session mode, which a client cannot detect
     */
    FlywayMigration(boolean isChosenWay) {
        this.isChosenWay = isChosenWay;
    }

    /**
     * Does nothing if the tables are up to date, because the role may have no right to migrate.
     *
     * @throws ConfigurationException if the connections go through a pooler: Flyway sets the search path of its
     *     session, and a pooler in transaction mode gives that session to other clients
     */
    @Override
    public void migrate(DataSource dataSource, String schema) {
        var inspection = StoreInspection.of(dataSource, schema);
        int made = inspection.version();
        if (made >= Migrations.latest()) return;
        // Tables in use need one transaction that gives way to traffic and tries again. Flyway's history follows when
        // a Flyway next runs: to write it now, the start would have to wait for a running backup.
        if (made > 0 || isStricterThanReadCommitted(dataSource))
            PostgresStore.of(dataSource, schema).migrate();
        else if (!isChosenWay && inspection.isPooled()) throw pooled(schema);
        else create(dataSource, schema);
    }

    /** At a stricter level, Flyway does not see what another instance has created while it waited for its turn. */
    private static boolean isStricterThanReadCommitted(DataSource dataSource) {
        return DatabaseOutage.ask(() -> {
            try (var connection = dataSource.getConnection()) {
                return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
            }
        });
    }

    private static void create(DataSource dataSource, String schema) {
        Flyway.configure(Migrations.class.getClassLoader())
                .dataSource(dataSource)
                .locations("classpath:" + Migrations.LOCATION)
                .schemas(schema)
                .defaultSchema(schema)
                .table(HISTORY)
                // The schema may have tables of the application.
                .baselineOnMigrate(true)
                .baselineVersion("0")
                // Another instance must not take half of the new tables for old ones.
                .group(true)
                // The callbacks are about existing tables.
                .skipDefaultCallbacks(true)
                .load()
                .migrate();
    }

    private static ConfigurationException pooled(String schema) {
        return new ConfigurationException("Flyway cannot migrate through a pooler such as PgBouncer in transaction"
                + " mode: it would change the search path of a session that other clients use next. Set"
                + " spring.flyway.url to the database itself, or to this pooler if it is in session mode. Or run the"
                + " SQL that `./tidings schema --schema " + schema + "` prints; it works through a pooler too.");
    }
}
