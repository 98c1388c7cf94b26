package dev.tidings.postgres.internal.schema;

import dev.tidings.StoreException;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The run of the missing migrations, in one transaction. If it cannot get a lock, it rolls back, lets the traffic pass,
 * and tries again.
 *
 * @param pause between two attempts
 */
public record SchemaUpgrade(Database database, Schema schema, int attempts, Duration pause) {

    private static final Logger log = LoggerFactory.getLogger(Migrations.class);

    /** Replaces the application's timeouts, which are meant for requests. A large table takes longer to change. */
    private static final int LONGEST_MILLIS = 3_600_000;

    /** One instance migrates at a time. Waiting for it holds up no traffic. */
    private static final String TAKE_TURN = """
        set local statement_timeout to %s;
        select set_config(name, '0', true) from pg_settings where name = 'transaction_timeout';
        set local lock_timeout to 0;
        select pg_advisory_xact_lock(hashtext('migrate tidings {schema}'))""".formatted(LONGEST_MILLIS);

    /** Selects the sessions that hold locks in the schema, the oldest transaction first. */
    private static final String HOLDERS = """
        select a.pid::text from pg_stat_activity a
         where a.datname = current_database() and a.pid in (
               select l.pid from pg_locks l join pg_class c on c.oid = l.relation
                where l.granted and c.relnamespace = to_regnamespace(?))
         order by a.xact_start limit 5""";

    public SchemaUpgrade(Database database, Schema schema) {
        this(database, schema, 30, Duration.ofSeconds(2));
    }

    /** See {@code PostgresStore.migrate()}. */
    public void run() {
        var tables = new TablesCheck(schema);
        if (database.ask(tables::latest) >= MigrationScripts.LATEST) return;
        database.ask(tables::requireFirstName);
        for (int attempt = 1; ; attempt++) {
            try {
                int before = DatabaseOutage.ask(() -> database.transact(this::migratePatiently));
                if (before < MigrationScripts.LATEST)
                    log.info(
                            "tables migrated: schema={} from={} to={}", schema.name(), before, MigrationScripts.LATEST);
                return;
            } catch (StoreException e) {
                if (!(e.getCause() instanceof SQLException refusal)) throw e;
                if (!DatabaseOutage.isLockTimeout(e) && !DatabaseOutage.isConflict(e)) throw failed("", refusal);
                if (attempt == attempts) throw failed(" after " + attempts + " attempts" + holders(), refusal);
                if (attempt == 1)
                    log.warn("migration of schema {} waits{}: {}", schema.name(), holders(), refusal.getMessage());
                giveWay(refusal);
            }
        }
    }

    private int migratePatiently(Connection connection) throws SQLException {
        int usual = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, LONGEST_MILLIS);
        try (var statement = connection.createStatement()) {
            statement.execute(MigrationScripts.limits()); // a silent client must lose its turn
            statement.execute(schema.in(TAKE_TURN));
            int before = new TablesCheck(schema).latest(connection);
            if (before < MigrationScripts.LATEST)
                for (var part : MigrationScripts.parts(schema.name(), before)) statement.execute(part);
            return before;
        } finally {
            if (!connection.isClosed()) connection.setNetworkTimeout(Runnable::run, usual);
        }
    }

    private void giveWay(SQLException refusal) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(" after an interrupt", refusal);
        }
    }

    private String holders() {
        var sessions = database.ask(connection -> SqlTexts.strings(connection, HOLDERS, schema.name()));
        return sessions.isEmpty() ? "" : " (sessions that hold locks: pid " + String.join(", ", sessions) + ")";
    }

    private StoreException failed(String when, SQLException refusal) {
        return new StoreException("cannot migrate schema " + schema.name() + "; it is unchanged" + when, refusal);
    }
}
