package dev.tidings.postgres.internal.queues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and checks the schema of the queues. A newer version is fine, because services of other releases share it. */
public record BrokerTables(Database database, Schema schema, boolean migrates) {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    /** Reads the catalogue itself, which needs no right on the schema. */
    private static final String EXISTS = """
        select 'yes' from pg_proc p join pg_namespace n on n.oid = p.pronamespace
         where n.nspname = ? and p.proname = 'broker_version'""";

    private static final int LATEST = 3;

    /** Selects the versions after the first that the schema has, and whether the user may call their functions. */
    private static final String VERSIONS = """
        select case proname when 'in_turn' then 3 else 2 end || ' ' || bool_and(has_function_privilege(oid, 'execute')) from pg_proc
         where pronamespace = '{schema}'::regnamespace and proname in ('publish_and_take', 'keep_handed', 'in_turn')
         group by case proname when 'in_turn' then 3 else 2 end""";

    private static final String ROLE_WITHOUT_RIGHTS = """
        select quote_ident(current_user) from pg_class c join pg_namespace n on n.oid = c.relnamespace,
               unnest(array['select', 'insert', 'update', 'delete']) wanted
         where n.nspname = ? and c.relkind = 'r'
           and not (has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, wanted)) limit 1""";

    private static final String TAKE_TURN = """
        set local idle_in_transaction_session_timeout to '10s';
        select pg_advisory_xact_lock(hashtext('migrate tidings {schema}'))""";

    /** "If not exists" would need the right to create schemas, even if an administrator has created this one. */
    private static final String CREATE_SCHEMA = """
        do $$ begin if to_regnamespace('{schema}') is null then create schema {schema}; end if; end $$;

        """;

    private static final String SERVER =
            "select 'PostgreSQL ' || split_part(current_setting('server_version'), ' ', 1) || ', database ' || current_database()";

    public static String script(Schema schema) {
        return schema.in(CREATE_SCHEMA + read("V1__queues.sql")) + "\n" + updateScript(schema);
    }

    /** Returns the SQL for a schema of any earlier version. */
    public static String updateScript(Schema schema) {
        return schema.in(read("V2__own_consumers.sql") + "\n" + read("V3__in_turn.sql"));
    }

    /** Creates or updates the tables. */
    public void migrate() throws SQLException {
        database.transact(this::createOnce);
        database.transact(this::updateOnce);
    }

    private static String read(String name) {
        try (var file =
                requireNonNull(BrokerTables.class.getResourceAsStream("/dev/tidings/postgres/broker/" + name))) {
            return new String(file.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a description of the server.
     *
     * @throws ConfigurationException if the tables are missing, or the user may not use them
     */
    String require(Connection connection) throws SQLException {
        if (!database.callOn(connection, this::exist)) create();
        var role = database.callOn(connection, open -> SqlTexts.strings(open, ROLE_WITHOUT_RIGHTS, schema.name()));
        if (!role.isEmpty())
            throw new ConfigurationException(
                    schema.in("The database user may not use the queues in schema {schema}. Run as their owner:"
                            + " grant usage on schema {schema} to " + role.getFirst()
                            + "; grant select, insert, update, delete on all tables in schema {schema} to "
                            + role.getFirst()));
        return database.callOn(connection, open -> SqlTexts.strings(open, SERVER))
                        .getFirst() + ", schema " + schema.name();
    }

    /**
     * Adds the functions of later versions if it may.
     *
     * @throws ConfigurationException if they are missing, or the user may not call them
     */
    void update(Connection connection) throws SQLException {
        var versions = database.callOn(connection, this::versions);
        var why = "";
        try {
            if (isOld(versions) && migrates) versions = database.transact(this::updateOnce);
        } catch (SQLException e) {
            if (BrokerState.isOutage(e)) throw e;
            why = ", and cannot be updated: " + BrokerState.reasonOf(e);
        }
        if (isOld(versions))
            throw new ConfigurationException("The queues in schema " + schema.name() + " are outdated" + why
                    + schema.in(
                            ". Let their owner run the output of: tidings schema --broker --schema {schema} --after ")
                    + (versions.size() + 1));
        if (versions.stream().anyMatch(version -> version.endsWith("false")))
            throw new ConfigurationException(schema.in("The database user may not call the functions of the queues."
                    + " Let their owner grant it execute on all functions in schema {schema}"));
    }

    private static boolean isOld(List<String> versions) {
        return versions.size() + 1 < LATEST;
    }

    private List<String> versions(Connection connection) throws SQLException {
        return SqlTexts.strings(connection, schema.in(VERSIONS));
    }

    private List<String> updateOnce(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(schema.in(TAKE_TURN));
            if (isOld(versions(connection))) statement.execute(updateScript(schema));
            return versions(connection);
        }
    }

    void refuseMoved(Connection connection) throws SQLException {
        if (database.callOn(
                        connection, open -> SqlTexts.strings(open, schema.in("select at::text from {schema}.moved")))
                .isEmpty()) return;
        throw new ConfigurationException(
                schema.in(
                        "The queues in schema {schema} have moved to another broker. Configure that broker."
                                + " To return to PostgreSQL, empty the other broker's queues, and run: delete from {schema}.moved"));
    }

    boolean exist(Connection connection) throws SQLException {
        return !SqlTexts.strings(connection, EXISTS, schema.name()).isEmpty();
    }

    private void create() throws SQLException {
        if (!migrates) throw missing("are missing");
        try {
            if (database.transact(this::createOnce)) log.info("tables of the queues created: schema={}", schema.name());
        } catch (SQLException e) {
            // Class 42 has missing rights, and names that are taken.
            if (!String.valueOf(e.getSQLState()).startsWith("42")) throw e;
            throw missing("cannot be created: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private boolean createOnce(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(schema.in(TAKE_TURN));
            if (exist(connection)) return false;
            statement.execute(script(schema));
            return true;
        }
    }

    private ConfigurationException missing(String how) {
        return new ConfigurationException("The tables of the queues in schema " + schema.name() + " " + how
                + ". Let an administrator run the output of: tidings schema --broker --schema " + schema.name());
    }
}
