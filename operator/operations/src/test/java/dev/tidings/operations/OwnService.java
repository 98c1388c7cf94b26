package dev.tidings.operations;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.postgresql.ds.PGPooledConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** A service with empty tables, on a server that the tests of this module share. */
public final class OwnService implements BeforeEachCallback, AfterEachCallback {

    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static final String SHARED = "shared";

    @SuppressWarnings("NullAway.Init") // beforeEach sets it
    private Server server;

    @SuppressWarnings("NullAway.Init")
    private Service service;

    /** Keeps sessions and one schema, because a login and the migrations cost more than most tests. */
    @SuppressWarnings("serial") // never serialized
    private static final class Server extends PGSimpleDataSource implements AutoCloseable {

        private final EmbeddedDatabase database;
        private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();

        Server() {
            try {
                var target = Files.createDirectories(Path.of("target").toAbsolutePath());
                database = EmbeddedDatabase.at(Files.createTempDirectory(target, "service-"))
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            setUrl(database.jdbcUrl());
            setUser(database.user());
            setPassword(database.password());
        }

        @Override
        public Connection getConnection() throws SQLException {
            var kept = idle.poll();
            var session = kept == null || kept.isClosed() ? super.getConnection() : kept;
            var loan = new PGPooledConnection(session, true);
            loan.addConnectionEventListener(new ConnectionEventListener() {
                @Override
                public void connectionClosed(ConnectionEvent event) {
                    idle.add(session);
                }

                @Override
                public void connectionErrorOccurred(ConnectionEvent event) {
                    // the next borrower sees that it is closed
                }
            });
            return loan.getConnection();
        }

        @Override
        public void close() {
            database.close();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        server = context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                .computeIfAbsent(Server.class, key -> new Server(), Server.class);
        service = new Service("mails", server, SHARED);
        if (service.store().version() == 0) execute(Migrations.script(SHARED));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        execute("""
            drop function if exists {schema}.refuse cascade; grant insert on {schema}.operator_audit to current_user;
            delete from {schema}.operator_job; delete from {schema}.operator_audit; delete from {schema}.unhandled;
            delete from {schema}.archive; delete from {schema}.archive_type; delete from {schema}.queue_cursor;
            delete from {schema}.inbox; delete from {schema}.service_binding; delete from {schema}.service_queue;
            update {schema}.inbox_horizon set forgotten_before = default;
            delete from {schema}.subscription_pause; alter table {schema}.unhandled alter id restart""");
    }

    public Service service() {
        return service;
    }

    public DataSource dataSource() {
        return server;
    }

    /** Returns the name of a schema that does not exist yet. */
    public String unusedSchema() {
        return "own_" + SCHEMAS.incrementAndGet();
    }

    /** Returns a source whose sessions have a setting, such as {@code lock_timeout=20ms}. */
    public DataSource with(String setting) {
        var source = new PGSimpleDataSource();
        source.setUrl(server.database.jdbcUrl());
        source.setUser(server.database.user());
        source.setPassword(server.database.password());
        source.setOptions("-c " + setting);
        return source;
    }

    public void execute(String sql) {
        try (var connection = server.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql.replace("{schema}", SHARED));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public List<String> texts(String query) throws SQLException {
        return service.query(query, row -> row.getString(1));
    }

    /** Counts rows, as in {@code count("operator_audit where count > 1")}. */
    public long count(String tableAndCondition) throws SQLException {
        return Long.parseLong(
                texts("select count(*) from {schema}." + tableAndCondition).getFirst());
    }

    /** Makes the database refuse a change, such as {@code insert on operator_audit}, until the test ends or calls {@link #allow}. */
    public void refuse(String change) {
        execute(
                "create function {schema}.refuse() returns trigger language plpgsql as $$ begin raise 'disk full'; end $$;"
                        + " create trigger refuse before " + change.replace(" on ", " on {schema}.")
                        + " for each row execute function {schema}.refuse()");
    }

    public void allow() {
        execute("drop function {schema}.refuse cascade");
    }

    /** Adds dead letters of {@code mails.queue} that failed an hour ago. Each has a subject of its own. */
    public void dead(int many) {
        execute(deadLetters(many));
    }

    public static String deadLetters(int many) {
        return """
            insert into {schema}.unhandled (queue, state, source, message_id, type, subject, blocks, attempts, ended,
                   first_failure, last_failure, reason, detail, exception, exchange, routing_key, properties, body)
            select 'mails.queue', 'DEAD', '/users', gen_random_uuid(), 'user.created', 'user-' || i, false, 5, 5,
                   now() - interval '1 hour', now() - interval '1 hour', 'handler-failed', 'no room',
                   'java.io.IOException', 'events', 'user.created', '{}', '{}'
              from generate_series(1, %d) i""".formatted(many);
    }
}
