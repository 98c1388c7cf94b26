package dev.tidings.spring.internal.store;

import dev.tidings.ConfigurationException;
import dev.tidings.MissingTablesException;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;

/**
 * The tables of the application's store, which startup creates or checks. Without Flyway, startup continues while the
 * database is down.
 *
 * @param migration null if the tables are created elsewhere
 * @param wanted whether {@code tidings.store.migrate} is set, with or without Liquibase
 */
record StoreTables(
        DataSource dataSource, String schema, @Nullable StoreMigration migration, boolean wanted) {

    private static final String WITHOUT_DATABASE =
            "Point spring.datasource.url at PostgreSQL. Only with RabbitMQ or Kafka there is another way. "
                    + "Set it to false to work without outbox and inbox: events then leave"
                    + " before the commit and are handled at least once. Or define your own Store bean."
                    + " Ordered subscriptions and sagas need a store: for them, move the service's data to PostgreSQL.";

    /**
     * Returns a store whose tables are ready, or will be as soon as the database answers.
     *
     * @param whenReady a further check, which runs only if the database answers now
     * @throws ConfigurationException if tables are missing; it names the remedy
     */
    PostgresStore open(Function<DataSource, PostgresStore> stores, Runnable whenReady) {
        var store = stores.apply(dataSource);
        if (isThere() && tryToMigrate()) verify(store, whenReady);
        else if (migration != null) return stores.apply(new DeferredMigration(dataSource, this::migrate));
        return store;
    }

    private boolean tryToMigrate() {
        try {
            migrate();
            return true;
        } catch (UnavailableException e) {
            if (canWait()) return false;
            throw e;
        }
    }

    private void migrate() {
        if (migration != null) migration.migrate(dataSource, schema);
    }

    private boolean canWait() {
        return migration == null || migration.canWait();
    }

    private void verify(PostgresStore store, Runnable whenReady) {
        try {
            store.verify();
            whenReady.run();
        } catch (MissingTablesException e) {
            throw told(e);
        } catch (UnavailableException | DataAccessResourceFailureException e) {
            // The database answered a moment ago. If it is down again, Tidings logs it at its start.
        }
    }

    /** @throws StoreException if the database refuses the login, or is down and must be migrated */
    private boolean isThere() {
        try (var connection = dataSource.getConnection()) {
            var product = connection.getMetaData().getDatabaseProductName();
            if (product.equals("PostgreSQL")) return true;
            throw new InvalidPropertyException(
                    "tidings.store.enabled",
                    "is true, and the DataSource leads to " + product + ", not to PostgreSQL",
                    WITHOUT_DATABASE);
        } catch (SQLException e) {
            if (canWait() && isOutage(e)) return false; // Tidings logs it at its start, and waits
            throw new StoreException("cannot read which tables the database has", e);
        }
    }

    private static boolean isOutage(SQLException failure) {
        return !DatabaseOutage.isLoginRefused(failure)
                && DatabaseOutage.asUnavailable(failure) instanceof UnavailableException;
    }

    private ConfigurationException told(MissingTablesException missing) {
        try {
            if (DroppedTables.in(dataSource, schema))
                return new ConfigurationException("There are no tables of Tidings in schema " + schema
                        + ". Their migrations have run here, so somebody has dropped them. Restore them, or drop the"
                        + " schema and start again.");
            return new ConfigurationException(missing.getMessage() + remedy());
        } catch (StoreException | UnavailableException e) {
            return missing;
        }
    }

    /** Returns how to create the tables at startup. A migration does not create a dropped table again. */
    private String remedy() {
        int made = StoreInspection.of(dataSource, schema).version();
        if (made == Migrations.latest()) return "";
        if (migration != null)
            return " The migration at this start went to another database or schema: see spring.flyway.url.";
        return (wanted
                        ? " With Liquibase, startup leaves the tables to your changelog: add that SQL to it."
                        : " Or create them at startup: set tidings.store.migrate to true.")
                + " If they are in another schema, set tidings.store.schema.";
    }
}
