package dev.tidings.spring.internal.store;

import dev.tidings.ConfigurationException;
import dev.tidings.MissingTablesException;
import dev.tidings.StoreException;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Migration of the store's tables in an application that has neither Flyway nor Liquibase. */
final class BuiltInMigration implements StoreMigration {

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    /** Selects a remedy if the missing schema would replace a default schema that has tables. */
    private static final String WOULD_HIDE_TABLES = """
        select format('alter role %I set search_path = %I', current_user, current_schema())
         where current_user = ? and starts_with(current_setting('search_path'), '"$user"')
           and not exists (select from pg_namespace where nspname = current_user)
           and exists (select from pg_tables where schemaname = current_schema())""";

    /** Does nothing if the tables are up to date, because the role may have no right to migrate. */
    @Override
    public void migrate(DataSource dataSource, String schema) {
        var store = PostgresStore.of(dataSource, schema);
        try {
            // Empty tables would hide the loss. The check after the migration reports it.
            if (StoreInspection.of(dataSource, schema).version() == 0 && DroppedTables.in(dataSource, schema)) return;
            requireSameDefaultSchema(dataSource, schema);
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

    /** After such a change, schema.sql and Hibernate would create empty tables in front of the application's. */
    private static void requireSameDefaultSchema(DataSource dataSource, String schema) {
        DatabaseOutage.ask(() -> {
            try (var connection = dataSource.getConnection();
                    var statement = connection.prepareStatement(WOULD_HIDE_TABLES)) {
                statement.setString(1, schema);
                try (var remedy = statement.executeQuery()) {
                    if (!remedy.next()) return true;
                    throw new ConfigurationException("The new schema " + schema + " has the name of the database"
                            + " role, so it would become that role's default schema and could hide your tables."
                            + " Set tidings.store.schema to another name, or run: " + remedy.getString(1));
                }
            }
        });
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
