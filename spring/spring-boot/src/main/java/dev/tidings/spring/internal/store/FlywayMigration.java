package dev.tidings.spring.internal.store;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migration of the store's tables in an application with Flyway. The store runs it, because Flyway neither gives way to
 * traffic nor takes the turn from a frozen instance. New tables get a history of their own, from which a Flyway can
 * continue.
 */
public final class FlywayMigration implements StoreMigration {

    static final String HISTORY = "tidings_schema_history";

    private static final Logger log = LoggerFactory.getLogger(FlywayMigration.class);

    private final boolean isChosenWay;

    public FlywayMigration() {
        this(false);
    }

    /**
     * @param isChosenWay whether the application configured these connections for its migrations. Then a pooler is
     *     accepted, because it may be in session mode, which a client cannot detect
     */
    FlywayMigration(boolean isChosenWay) {
        this.isChosenWay = isChosenWay;
    }

    /** Does nothing if the tables are up to date, because the role may have no right to migrate. */
    @Override
    public void migrate(DataSource dataSource, String schema) {
        var inspection = StoreInspection.of(dataSource, schema);
        int made = inspection.version();
        if (made >= Migrations.latest()) return;
        // Empty tables would hide the loss. The check after the migration reports it.
        if (made == 0 && DroppedTables.in(dataSource, schema)) return;
        PostgresStore.of(dataSource, schema).migrate();
        // An upgrade leaves the history to the next Flyway, because a change would wait for a running backup.
        if (made > 0) return;
        SessionSearchPath.append(dataSource, schema);
        if (isChosenWay || !inspection.isPooled()) beginHistory(dataSource, schema);
        else
            log.warn(
                    "schema {} is ready, but has no history: Flyway changes its session, which a pooler may give to other"
                            + " clients. For your own migrations, set spring.flyway.url to the database itself",
                    schema);
    }

    private static void beginHistory(DataSource dataSource, String schema) {
        try {
            Flyway.configure(Migrations.class.getClassLoader())
                    .dataSource(dataSource)
                    .locations("classpath:" + Migrations.LOCATION)
                    .defaultSchema(schema)
                    .table(HISTORY)
                    .baselineVersion(String.valueOf(Migrations.latest()))
                    .lockRetryCount(5)
                    .skipDefaultCallbacks(true)
                    .load()
                    .baseline();
        } catch (FlywayException e) {
            log.warn("schema {} is ready, but Flyway did not record it in {}: {}", schema, HISTORY, e.getMessage());
        }
    }
}
