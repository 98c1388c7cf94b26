package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A real database with a new schema for each test, an in-memory broker, and application instances that use both. */
final class World implements BeforeEachCallback, AfterEachCallback {

    static final RelaySettings BRISK = RelaySettings.DEFAULT
            .lease(Duration.ofMillis(1_500))
            .batch(200)
            .poll(Duration.ofMillis(10), Duration.ofMillis(200));

    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final List<AutoCloseable> open = new ArrayList<>();
    private String schema = "";
    private HikariDataSource pool = new HikariDataSource();

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
        schema = "w" + SCHEMAS.incrementAndGet();
        pool = SharedDatabase.pool();
        pool.setMaximumPoolSize(20);
        pool.setMinimumIdle(1); // each connection starts a process, and most tests need few
        execute(Migrations.script(schema));
        execute("create table " + schema + ".effect (id text not null, instance text not null, at bigserial)");
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        for (var each : open.reversed()) each.close();
        dropSchema();
        pool.close();
    }

    /** A close does not wait for the upkeep of the inbox, whose last statement can deadlock with the drop. */
    private void dropSchema() throws SQLException {
        try {
            execute("drop schema " + schema + " cascade");
        } catch (SQLException e) {
            if (!"40P01".equals(e.getSQLState())) throw e;
            dropSchema();
        }
    }

    InMemoryBroker broker() {
        return broker;
    }

    /**
     * Replaces the pool's connections. The server may have ended some of them, and the pool does not check recently
     * used ones.
     */
    void leaveConnections() {
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    DataSource dataSource() {
        return pool;
    }

    /** Returns another pool, which is closed after the test. */
    HikariDataSource pool(Consumer<HikariDataSource> settings) {
        var other = SharedDatabase.pool();
        other.setMinimumIdle(1);
        settings.accept(other);
        open.add(other);
        return other;
    }

    String schema() {
        return schema;
    }

    PostgresStore store() {
        return PostgresStore.of(pool, schema);
    }

    /** Starts an instance, which is closed after the test. */
    Tidings start(UnaryOperator<Tidings.Builder> application) {
        return start(broker.connect(), application);
    }

    Tidings start(Broker client, UnaryOperator<Tidings.Builder> application) {
        var tidings = application
                .apply(Tidings.builder()
                        .source("urn:tidings:test")
                        .broker(client)
                        .format(CloudEventsJson.format())
                        .store(store())
                        .relay(BRISK))
                .build();
        open.add(tidings);
        tidings.start();
        return tidings;
    }

    void execute(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql.replace("{schema}", schema));
        }
    }

    /**
     * Adds a row to {@code unhandled} that has failed once.
     *
     * @param due SQL expression for the next attempt of a retry
     */
    void kept(String queue, String state, String id, String subject, boolean blocks, String due) throws SQLException {
        boolean discarded = state.equals("DISCARDED");
        execute("""
            insert into {schema}.unhandled
                   (queue, state, source, message_id, time, subject, blocks, due_at, attempts, ended, first_failure,
                    last_failure, reason, detail, exchange, routing_key, properties, body, discarded_at, discard_reason)
            values ('%s', '%s', 'urn:tidings:test', '%s', now(), '%s', %s, %s, 1, 1, now(), now(), 'handler-failed', 'no',
                    'things', 'moved', '{}', '', %s, %s)
            """.formatted(
                        queue,
                        state,
                        id,
                        subject,
                        blocks,
                        state.equals("RETRY") ? due : "null",
                        discarded ? "now()" : "null",
                        discarded ? "'no'" : "null"));
    }

    long count(String sql) {
        return one(sql, Long.class);
    }

    String text(String sql) {
        return one(sql, String.class);
    }

    Instant time(String sql) {
        return one(sql, OffsetDateTime.class).toInstant();
    }

    List<Long> longs(String sql) {
        return all(sql, Long.class);
    }

    List<String> texts(String sql) {
        return all(sql, String.class);
    }

    private <T> List<T> all(String sql, Class<T> type) {
        try (var connection = pool.getConnection();
                var statement = connection.prepareStatement(sql.replace("{schema}", schema));
                var rows = statement.executeQuery()) {
            var all = new ArrayList<T>();
            while (rows.next()) all.add(rows.getObject(1, type));
            return all;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private <T> T one(String sql, Class<T> type) {
        try (var connection = pool.getConnection();
                var statement = connection.prepareStatement(sql.replace("{schema}", schema));
                var row = statement.executeQuery()) {
            row.next();
            return row.getObject(1, type);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    long outboxDepth() {
        return count("select count(*) from {schema}.outbox");
    }

    long deadLetters() {
        return count("select count(*) from {schema}.unhandled where state = 'DEAD'");
    }

    /** Adds a handler's effect, in its transaction. */
    void effect(Supplier<java.sql.Connection> connection, String id, String instance) throws SQLException {
        try (var statement =
                connection.get().prepareStatement("insert into " + schema + ".effect (id, instance) values (?, ?)")) {
            statement.setString(1, id);
            statement.setString(2, instance);
            statement.executeUpdate();
        }
    }

    long effects(String id) {
        return count("select count(*) from {schema}.effect where id = '" + id + "'");
    }
}
