package dev.tidings.postgres;

import dev.tidings.postgres.internal.schema.MigrationScripts;

/**
 * The SQL scripts that create Tidings' tables, numbered and named for Flyway. A released script never changes. Names in
 * them are not qualified, so the tables are created in the first schema of the search path.
 */
public final class Migrations {

    /** The directory of the scripts on the class path, for Flyway. */
    public static final String LOCATION = MigrationScripts.LOCATION;

    private Migrations() {}

    /** Returns the number of the last migration. */
    public static int latest() {
        return MigrationScripts.LATEST;
    }

    /** Returns all migrations as one script, for a database that has none of the tables. */
    public static String script(String schema) {
        return script(schema, 0);
    }

    /**
     * Returns the migrations after a given one as one script. It runs as one transaction and leaves no setting behind.
     * It fails and changes nothing if the tables have another version, or if one of them stays locked for 200 ms.
     *
     * <p>With JDBC, prefer {@link PostgresStore#migrate()}. If a client dies after it has sent the whole script at once,
     * the locks can stay until the running statement ends.
     *
     * @param after the number of the last migration that has run, 0 for none; 5 for the tables of preview 1
     */
    public static String script(String schema, int after) {
        return "begin;\n" + MigrationScripts.statements(schema, after) + "\ncommit;\n";
    }
}
