package dev.tidings.spring.internal.store;

import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Tells a schema that has lost the store's tables from one that never had them. */
final class DroppedTables {

    private static final String FUNCTION =
            "select from pg_proc where pronamespace = to_regnamespace('%s') and proname = 'outbox_claim'"
                    + " and pronargs = 10";

    private static final String READABLE_HISTORY =
            "select from pg_class where relnamespace = to_regnamespace('%s') and relname = '" + FlywayMigration.HISTORY
                    + "' and has_table_privilege(oid, 'select')";

    /** A first start that failed can leave a history without migrations. */
    private static final String MIGRATION = "select from %s." + FlywayMigration.HISTORY + " where version <> '0'";

    private DroppedTables() {}

    /** Returns whether migrations have run in the schema, and their tables are gone. */
    static boolean in(DataSource dataSource, String schema) {
        var inspection = StoreInspection.of(dataSource, schema); // refuses a name that needs quotes
        boolean wasMigrated = DatabaseOutage.ask(() -> {
            try (var connection = dataSource.getConnection()) {
                boolean found = finds(connection, FUNCTION, schema)
                        || (finds(connection, READABLE_HISTORY, schema) && finds(connection, MIGRATION, schema));
                if (!connection.getAutoCommit()) connection.rollback();
                return found;
            }
        });
        // Asked last, because another instance may just have created them.
        return wasMigrated && inspection.missingTables().equals(StoreInspection.tables());
    }

    private static boolean finds(Connection connection, String query, String schema) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query.formatted(schema))) {
            return rows.next();
        }
    }
}
