package dev.tidings.spring;

import dev.tidings.ConfigurationException;
import dev.tidings.MissingTablesException;
import dev.tidings.StoreException;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.StoreInspection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Migration of the store's tables in an application that has neither Flyway nor Liquibase. */
final class BuiltInMigration implements StoreMigration {

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    /** Does nothing if the tables are up to date, because the role may have no right to migrate. */
    @Override
    public void migrate(DataSource dataSource, String schema) {
        var store = PostgresStore.of(dataSource, schema);
        try {
            // Empty tables would hide the loss. The check after the migration reports it.
            if (StoreInspection.of(dataSource, schema).version() == 0 && DroppedTables.in(dataSource, schema)) return;
            store.migrate();
        } catch (StoreException e) {
            if (!(e.getCause() instanceof SQLException refusal && INSUFFICIENT_PRIVILEGE.equals(refusal.getSQLState())))
                throw e;
            requireTables(store, refusal);
        }
    }

    @Override
    public boolean canWait() {
        return true;
    }

    /** The store's check names the missing right, or the SQL that the owner must run. */
    private static void requireTables(PostgresStore store, SQLException refusal) {
        try {
            store.verify();
        } catch (MissingTablesException missing) {
            var reason =
                    String.valueOf(refusal.getMessage()).lines().findFirst().orElse("");
            throw new ConfigurationException(
                    missing.getMessage() + " Use the role that owns the tables: the role of the"
                            + " DataSource may not create or change them (" + reason + ").");
        }
    }
}
