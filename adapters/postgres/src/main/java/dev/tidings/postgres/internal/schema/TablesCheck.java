package dev.tidings.postgres.internal.schema;

import dev.tidings.ConfigurationException;
import dev.tidings.MissingTablesException;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.postgres.internal.monitoring.PostgresTrends;
import dev.tidings.postgres.internal.service.PostgresBrokerNotes;
import dev.tidings.postgres.internal.service.PostgresChanges;
import dev.tidings.postgres.internal.service.PostgresServiceRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A check that the database has the tables of this version, and that the role may use them. */
public final class TablesCheck {

    /** Selects the functions that tell the version since and before migration 33, and the one that only format 1 has. */
    private static final String VERSION_MARKS = """
        select proname from pg_proc
         where pronamespace = to_regnamespace(?)
           and proname in ('store_last_migration', 'store_version', 'inbox_sighting')""";

    /** Reads the catalogue, because every role may do so. */
    private static final String TABLES_THERE = """
        select c.relname from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relkind in ('r', 'p')""";

    private static final String MAY_USE_SCHEMA =
            "select current_user, has_schema_privilege(n.oid, 'usage') from pg_namespace n where n.nspname = ?";

    /**
     * Selects the tables, sequences and functions for which this role lacks a right. It needs no rights on the inbox's
     * daily partitions, or on functions of other programs.
     */
    private static final String NOT_ALLOWED = """
        select c.relname::text from pg_class c
         where c.relnamespace = to_regnamespace('{schema}') and c.relkind in ('r', 'p') and c.relname = any(?)
           and not (has_table_privilege(c.oid, 'select') and has_table_privilege(c.oid, 'insert')
                    and has_table_privilege(c.oid, 'update') and has_table_privilege(c.oid, 'delete'))
        union all
        select min(c.relname::text) from pg_class c
         where c.relnamespace = to_regnamespace('{schema}') and c.relkind = 'S' and c.relname like 'outbox\\_id\\_%'
           and not has_sequence_privilege(c.oid, 'usage')
        having count(*) > 0
        union all
        select p.proname::text from pg_proc p
         where p.pronamespace = to_regnamespace('{schema}') and p.proname = any(?)
           and not has_function_privilege(p.oid, 'execute')
         order by 1""";

    private final Schema schema;

    public TablesCheck(Schema schema) {
        this.schema = schema;
    }

    /** @throws ConfigurationException if something is missing; the message says what to do */
    void run(Connection connection) throws SQLException {
        var missing = missing(connection);
        if (missing.size() == StoreTables.ALL.size())
            throw new MissingTablesException("There are no tables of Tidings in schema " + schema.name()
                    + ". Call PostgresStore.migrate(), run the SQL that `tidings schema --schema " + schema.name()
                    + "` prints, or configure the schema that has the tables. If you have migrated already,"
                    + " that went to another database or schema.");
        requireUsage(connection);
        requireFirstName(connection);
        requireRights(connection);
        int version = version(connection);
        if (version < MigrationScripts.LATEST)
            throw new MissingTablesException("Schema " + schema.name() + " has the tables of migration " + version
                    + ", and this version of Tidings needs " + MigrationScripts.LATEST
                    + ". Run the SQL that `tidings schema --schema " + schema.name() + " --after " + version
                    + "` prints.");
        if (!missing.isEmpty())
            throw new MissingTablesException("Schema " + schema.name() + " lacks the tables "
                    + String.join(", ", missing)
                    + ", although its migrations have run. Restore them, or drop the schema and create it again.");
    }

    /**
     * Refuses a renamed schema. Its functions still use the tables in the schema of their migration.
     *
     * @return true
     */
    boolean requireFirstName(Connection connection) throws SQLException {
        var paths = SqlTexts.strings(connection, schema.in(FunctionPaths.FORMER_NAME));
        if (paths.isEmpty()) return true;
        throw new ConfigurationException("Schema " + schema.name() + " was renamed, and its functions still look for"
                + " their tables in " + paths.getFirst() + ". Give the schema its former name.");
    }

    /** Returns the number of the last migration that has run; 0 without tables. */
    public int latest(Connection connection) throws SQLException {
        return missing(connection).size() == StoreTables.ALL.size() ? 0 : version(connection);
    }

    public List<String> missing(Connection connection) throws SQLException {
        var there = SqlTexts.strings(connection, TABLES_THERE, schema.name());
        return StoreTables.ALL.stream().filter(table -> !there.contains(table)).toList();
    }

    /** Returns the number of the last migration that has run; 0 if it is unknown. */
    private int version(Connection connection) throws SQLException {
        var marks = SqlTexts.strings(connection, VERSION_MARKS, schema.name());
        var function = marks.contains("store_last_migration") ? "store_last_migration" : "store_version";
        if (!marks.contains(function)) return marks.isEmpty() ? 0 : MigrationScripts.FORMAT_1;
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(schema.in("select {schema}." + function + "()"))) {
            return row.next() ? row.getInt(1) : 0;
        }
    }

    private void requireUsage(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(MAY_USE_SCHEMA)) {
            statement.setString(1, schema.name());
            try (var row = statement.executeQuery()) {
                if (row.next() && !row.getBoolean(2)) throw notAllowed(row.getString(1), "schema " + schema.name());
            }
        }
    }

    private void requireRights(Connection connection) throws SQLException {
        var denied = new ArrayList<String>();
        var needed = new ArrayList<>(StoreTables.ALL);
        needed.removeAll(PostgresServiceRecords.TABLES);
        needed.removeAll(PostgresTrends.TABLES);
        needed.removeAll(PostgresChanges.TABLES);
        needed.remove(PostgresBrokerNotes.TABLE);
        try (var statement = connection.prepareStatement(schema.in(NOT_ALLOWED))) {
            statement.setArray(1, SqlArrays.of(connection, "text", needed, table -> table));
            statement.setArray(2, SqlArrays.of(connection, "text", MigrationScripts.functions(), function -> function));
            try (var rows = statement.executeQuery()) {
                while (rows.next()) denied.add(rows.getString(1));
            }
        }
        if (!denied.isEmpty())
            throw notAllowed(
                    SqlTexts.strings(connection, "select current_user").getFirst(),
                    String.join(", ", denied) + " in schema " + schema.name());
    }

    private static ConfigurationException notAllowed(String role, String what) {
        return new ConfigurationException("Role " + role + " lacks rights on " + what
                + ". Grant it the rights that docs/operations/least-privileges.md lists.");
    }
}
