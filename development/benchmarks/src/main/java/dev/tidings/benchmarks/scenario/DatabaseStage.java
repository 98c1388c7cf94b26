package dev.tidings.benchmarks.scenario;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresBroker;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL database with the tables of all contenders. */
public final class DatabaseStage implements AutoCloseable {
    /** Inserts rows as the outbox has them after a commit. Rows with the same subject are always in the same lane. */
    private static final String FILL =
            """
        insert into tidings.outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                media_type, correlation_id, body)
        select i %% 64, nextval(('tidings.outbox_id_' || i %% 64)::regclass), 's' || i %% %d, false, '%s', '%s', bench.rising_id(),
               'urn:tidings:benchmarks', '%s', clock_timestamp(), 'application/cloudevents+json', bench.rising_id(), %s
          from (select %s + g as i from generate_series(1, %s) g) n""".formatted(64 * 156, Load.EXCHANGE, Load.ROUTING_KEY, Load.ROUTING_KEY, bodyOf(), "?", "?");

    private final DatabaseServer server;
    private final HikariDataSource pool;
    private final List<String> schemas = new CopyOnWriteArrayList<>(BenchTables.SCHEMAS);
    private volatile @Nullable DelayedNetwork network;
    private boolean closed; // guarded by this

    private DatabaseStage(DatabaseServer server) {
        this.server = server;
        this.pool = server.place().pool(18);
    }

    private static String bodyOf() {
        return "convert_to(repeat('x', " + Load.BODY_BYTES + "), 'UTF8')";
    }

    /** Opens the given database, or a private one. */
    public static DatabaseStage open(BenchPlan plan) throws IOException, SQLException {
        var given = plan.database();
        var stage = new DatabaseStage(given == null ? DatabaseServer.startPrivate() : DatabaseServer.given(given));
        try {
            stage.refuseStrangers();
        } catch (SQLException | RuntimeException e) {
            stage.leave();
            throw e;
        }
        // If the benchmark is interrupted, a private server must stop, and a given one must lose the tables.
        Runtime.getRuntime().addShutdownHook(new Thread(stage::close));
        try {
            stage.prepare(plan);
            return stage;
        } catch (SQLException | IOException | RuntimeException e) {
            stage.close();
            throw e;
        }
    }

    /** Rejects existing schemas, because they may belong to someone else and would be dropped at the end. */
    private void refuseStrangers() throws SQLException {
        for (var schema : BenchTables.SCHEMAS)
            if (text("select count(*) from pg_namespace where nspname = '" + schema + "'")
                    .equals("1"))
                throw new BenchException("The given database already has a schema " + schema
                        + ". Use a database without" + " these schemas, which are created and dropped: "
                        + String.join(", ", BenchTables.SCHEMAS));
    }

    private void prepare(BenchPlan plan) throws SQLException, IOException {
        BenchTables.create(this);
        if (plan.release() != null) BenchTables.createForRelease(this, plan.previous());
        var delay = plan.delay();
        if (delay != null) network = DelayedNetwork.to(server.place(), delay);
    }

    /** Returns the address for contenders. This stage's own statements take no detour through the proxy. */
    public Place place(URI broker) {
        var delayed = network;
        return (delayed == null ? server.place() : delayed.place()).at(broker);
    }

    /** Describes the conditions of every result: the server, and how long a write to its disk takes. */
    public String settings() throws SQLException, IOException {
        var delayed = network;
        return "PostgreSQL " + text("show server_version") + ", fsync=" + text("show fsync") + ", synchronous_commit="
                + text("show synchronous_commit") + ", jit=" + text("show jit") + "; " + server.disk()
                + (delayed == null ? "" : "; " + delayed.text());
    }

    /** Creates one more schema with Tidings' tables, which is dropped like the others. */
    public void migrate(String schema) throws SQLException {
        create(schema, Migrations.script(schema));
    }

    /** Creates a schema for queues, and returns the address for contenders that use it as their broker. */
    public Place queues(String schema) throws SQLException {
        create(schema, PostgresBroker.script(schema));
        return place(Place.queuesIn(schema));
    }

    /** Like {@link #queues}, with the tables of the plan's earlier release. */
    Place queuesOfRelease(BenchPlan plan) throws SQLException, IOException {
        var schema = Schemas.PREVIOUS + PostgresBroker.DEFAULT_SCHEMA;
        create(schema, BenchTables.scriptOfRelease(plan.previous(), PostgresBroker.class, schema));
        return place(Place.queuesIn(schema));
    }

    private void create(String schema, String script) throws SQLException {
        if (text("select to_regnamespace('" + schema + "') is not null").equals("t"))
            throw new BenchException("The given database already has a schema " + schema + ". Use one without it.");
        schemas.add(schema);
        execute(script);
    }

    public boolean isPrivate() {
        return !server.isShared();
    }

    Connection connection() throws SQLException {
        return pool.getConnection();
    }

    public void execute(String sql) throws SQLException {
        try (var connection = connection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the only value of a query. */
    public String text(String query) throws SQLException {
        try (var connection = connection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Waits until an SQL condition holds. */
    void await(String condition) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + Load.PATIENCE.toNanos();
        while (!"t".equals(text("select " + condition))) {
            if (System.nanoTime() - deadline > 0)
                throw new BenchException("still false after " + Load.PATIENCE.toSeconds() + " s: " + condition);
            Thread.sleep(10);
        }
    }

    /** Returns the owners of the outbox's lanes, when each lane has one. */
    String activeRelays(String schema) throws SQLException, InterruptedException {
        await("bool_and(expires_at > clock_timestamp()) from " + schema + ".outbox_lane");
        return text("select string_agg(distinct owner, ' ') from " + schema + ".outbox_lane");
    }

    void awaitEmpty(String... tables) throws SQLException, InterruptedException {
        for (var table : tables) await("not exists (select from " + table + ")");
    }

    /** Returns the server's count. A busy session reports to it each second, and an idle one after ten. */
    long transactions() throws SQLException {
        return Long.parseLong(
                text("select xact_commit + xact_rollback from pg_stat_database where datname = current_database()"));
    }

    /** Adds rows to Tidings' outbox. Relays in other processes find them at their next poll. */
    void fill(int first, int rows) throws SQLException {
        try (var connection = connection();
                var statement = connection.prepareStatement(FILL)) {
            statement.setInt(1, first);
            statement.setInt(2, rows);
            statement.executeUpdate();
        }
    }

    /** Restores the tables' initial condition for the next turn. */
    void tidy(String... tables) throws SQLException {
        for (var table : tables) execute("vacuum (analyze) " + table);
    }

    /** @param function PostgreSQL function that returns the size of a table */
    long bytes(String function, String table) throws SQLException {
        return Long.parseLong(text("select " + function + "('" + table + "')"));
    }

    void addToday(String schema) throws SQLException {
        execute("select " + schema + ".inbox_add_day((current_timestamp at time zone 'UTC')::date)");
    }

    /** Checks that the service that only subscribes has committed this many different messages. */
    public void requireInInbox(int messages) throws SQLException {
        long found = Long.parseLong(text("select count(distinct id) from " + Schemas.READER + ".inbox"));
        if (found != messages)
            throw new BenchException(messages + " messages were published, but the inbox has " + found + ".");
    }

    /** Empties the inbox of a service that only subscribes. */
    public void forgetInbox(String schema) throws SQLException {
        execute("truncate " + schema + ".inbox");
        forgetLinks();
        tidy("bench.account");
    }

    /** Otherwise a queue would wait for the events that an emptied inbox has lost, and would fetch them. */
    private void forgetLinks() throws SQLException {
        execute("""
            do $$ begin
                execute (select 'truncate ' || string_agg(oid::regclass::text, ', ') from pg_class where relname = 'archive');
            end $$""");
        execute("delete from tidings.outbox_subject");
        tidy("tidings.outbox_subject");
    }

    /** Deletes all traces of orders, for all contenders. */
    void forgetOrders() throws SQLException {
        forgetSagas(Schemas.SCHEMA);
        execute("truncate bench.progress");
        execute("truncate eventuate.saga_instance, eventuate.saga_instance_participants, eventuate.received_messages");
        forgetInbox(Schemas.READER);
        tidy("reader.outbox");
    }

    void forgetSagas(String schema) throws SQLException {
        execute("truncate %1$s.saga, %1$s.saga_transition, %1$s.saga_participation, %1$s.inbox".formatted(schema));
        tidy(schema + ".outbox");
    }

    public void forgetInboxes() throws SQLException {
        execute("truncate tidings.inbox");
        execute("truncate reader.inbox");
        forgetLinks();
        tidy("bench.account");
    }

    /** Idempotent. */
    @Override
    public synchronized void close() {
        if (closed) return;
        closed = true;
        try {
            if (server.isShared()) execute("drop schema if exists " + String.join(", ", schemas) + " cascade");
        } catch (SQLException e) {
            throw new IllegalStateException("these schemas are left in the database: " + schemas, e);
        } finally {
            leave();
        }
    }

    private void leave() {
        var delayed = network;
        if (delayed != null) delayed.close();
        pool.close();
        server.close();
    }
}
