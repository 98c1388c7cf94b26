package dev.tidings.e2e.repair;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.Trouble;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.services.Answers;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.Patience;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Services with a database each, which a test can back up and restore. By default, their queues have another database. */
final class Company implements AutoCloseable {

    private static @Nullable EmbeddedDatabase server;

    private final List<Office> offices = new ArrayList<>();
    private final HikariDataSource queues = pool(copyOf("template0"));
    private Supplier<Broker> brokers = () -> PostgresBroker.of(queues);

    @EventType("order.placed")
    record Placed(@Subject String customer, int number) {}

    @EventType("order.billed")
    record Billed(@Subject String customer, int number) {}

    /** The server ends with the JVM. */
    private static synchronized EmbeddedDatabase server() {
        if (server != null) return server;
        server = EmbeddedDatabase.at(Path.of("target", "company-" + UUID.randomUUID()))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        new JdbcTemplate(new DriverManagerDataSource(urlOf("tidings"))).execute("create database migrated");
        try (var pool = pool("migrated")) {
            PostgresStore.of(pool).migrate();
            new JdbcTemplate(pool).execute("create table public.effect (id serial, number int)");
        }
        return requireNonNull(server);
    }

    private static String urlOf(String database) {
        return "jdbc:postgresql://127.0.0.1:%d/%s?user=%s&password=%s"
                .formatted(server().port(), database, server().user(), server().password());
    }

    private static HikariDataSource pool(String database) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(urlOf(database));
        pool.setMinimumIdle(0);
        pool.setIdleTimeout(10_000);
        pool.setMaximumPoolSize(7);
        pool.addDataSourceProperty("currentSchema", "public,tidings");
        return pool;
    }

    private static synchronized String copyOf(String database) {
        var name = "d" + UUID.randomUUID().toString().substring(0, 8);
        new JdbcTemplate(new DriverManagerDataSource(urlOf("tidings")))
                .execute("create database " + name + " template " + database);
        return name;
    }

    /** Chooses the broker of the services that start from now on. */
    void use(Supplier<Broker> other) {
        brokers = other;
    }

    Office open(String name, UnaryOperator<Tidings.Builder> code) {
        var office = found(name);
        office.deploy(code);
        return office;
    }

    Office open(String name, Subscription subscription) {
        return open(name, builder -> builder.subscribe(subscription));
    }

    /** Creates only the database of a service. */
    Office found(String name) {
        offices.add(new Office(name));
        return offices.getLast();
    }

    void onBroker(String statement) {
        new JdbcTemplate(queues).execute(statement);
    }

    /** Returns a subscription with an effect for each order. */
    static Subscription noting(String queue) {
        return Subscription.of(queue)
                .on(Placed.class, (message, tx) -> note(tx, message.data().number()));
    }

    static void note(Transaction tx, int number) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute("insert into effect (number) values (" + number + ")");
        }
    }

    Answers<Service> services() {
        return new Answers<>(
                offices.stream()
                        .map(Office::service)
                        .map(each -> new Answers.Answer<>(each, each))
                        .toList(),
                List.of());
    }

    AuditReport audit() throws SQLException {
        return Audit.of(services(), List.of(), null);
    }

    /** Waits until each running queue has checked the messages so far. */
    void awaitCursors() {
        var began = Instant.now();
        await().until(() -> Audit.hasCaughtUp(services(), List.of(), Duration.between(began, Instant.now())));
    }

    /** Returns what helps to understand a failure. */
    String state() {
        return offices.stream()
                .flatMap(each -> new JdbcTemplate(each.pool)
                        .queryForList("""
                    select state::text from queue_cursor
                    union all select concat_ws(' ', queue, state, reason, count(*)) from unhandled group by queue, state, reason
                    union all select concat_ws(' ', 'sagas', status, count(*)) from saga group by status
                    union all select concat_ws(' ', 'inbox', consumer, count(*)) from inbox group by consumer
                    union all select p::text from queue_progress p
                    union all select r::text from archive_reader r""", String.class).stream().map(line -> each.name + ": " + line))
                .collect(Collectors.joining("\n"));
    }

    Operator operator() {
        return new Operator(offices.stream().map(each -> urlOf(each.database)).toList());
    }

    void purge(String queue) {
        new JdbcTemplate(queues)
                .update(
                        "delete from tidings_broker.message where queue = (select id from tidings_broker.queue where name = ?)",
                        queue);
    }

    /** Waits until no message is in an outbox, or due in a store. */
    void awaitQuiet() {
        for (int hop = 0; hop < 3; hop++)
            await().until(() -> offices.stream()
                    .allMatch(each ->
                            each.count("unhandled where state in ('RETRY', 'BEHIND')") + each.count("outbox") == 0));
    }

    void stop() {
        offices.forEach(Office::stop);
    }

    @Override
    public void close() {
        stop();
        for (var office : offices) office.pool.close();
        queues.close();
    }

    /** One service. */
    final class Office {

        private final String name;
        private String database = copyOf("migrated");
        private String backup = "migrated";
        private HikariDataSource pool = pool(database);
        private UnaryOperator<Tidings.Builder> code = UnaryOperator.identity();
        private @Nullable Tidings tidings;

        private Office(String name) {
            this.name = name;
        }

        Service service() {
            return new Service(name, pool, "tidings");
        }

        void deploy(UnaryOperator<Tidings.Builder> version) {
            stop();
            code = version;
            start();
        }

        void start() {
            tidings = code.apply(builder()).build();
            tidings.start();
        }

        Tidings.Builder builder() {
            return Tidings.builder()
                    .source("urn:test:" + name)
                    .startTimeout(Patience.OF_CONTRACTS)
                    .broker(brokers.get())
                    .format(CloudEventsJson.format())
                    .store(store())
                    .types(Placed.class, Billed.class);
        }

        PostgresStore store() {
            return PostgresStore.of(pool);
        }

        Tidings tidings() {
            return requireNonNull(tidings);
        }

        /** On a busy machine, a stop may not wait for the end of its records. */
        void stop() {
            if (tidings != null) tidings.close();
            execute("delete from service_declaration; delete from outbox_relay");
        }

        /** Stops the service for a moment, because PostgreSQL copies only an unused database. */
        void backUp() {
            stop();
            pool.close();
            backup = copyOf(database);
            pool = pool(database);
            start();
        }

        /** Leaves the service stopped. */
        void restore() {
            stop();
            pool.close();
            database = copyOf(backup);
            pool = pool(database);
        }

        /** Publishes orders of five customers, and returns when they are archived. */
        List<Message<Placed>> place(int from, int to) {
            var events = IntStream.range(from, to)
                    .mapToObj(number -> new Placed("c" + number % 5, number))
                    .toList();
            var sent = tidings().callInTransaction(tx -> tx.publishAll(events));
            await().until(() -> count("outbox") == 0);
            return sent;
        }

        /** Moves the queue's cursors back, as if its backup were so much older. Call it while the service is stopped. */
        void ageBackup(String queue, Duration age) throws SQLException {
            var cursors = service().store().cursors();
            var store = cursors.read();
            var stored = requireNonNull(store.of(queue));
            var older =
                    stored.state().with(stored.state().consent(), store.now().minus(age));
            assertThat(cursors.write(
                            new CursorRecords.Stored(older, 1, Instant.EPOCH), stored.revision(), store.server()))
                    .isTrue();
        }

        /** Waits until one of this service's queues has checked the messages so far. */
        void awaitCursor(String queue) {
            var began = Instant.now();
            await().until(() -> requireNonNull(
                            service().store().cursors().read().of(queue))
                    .state()
                    .bound()
                    .flatMap(each -> each.positions().values().stream())
                    .anyMatch(began::isBefore));
        }

        List<String> troubles() {
            return tidings().troubles().stream().map(Trouble::code).toList();
        }

        List<Integer> effects() {
            return new JdbcTemplate(pool).query("select number from effect order by id", (row, index) -> row.getInt(1));
        }

        void awaitEachOnce(int count) {
            await().until(() -> effects().size() >= count);
            awaitQuiet();
            assertThat(effects().stream().sorted())
                    .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
        }

        void awaitEachOnceInOrder(int count) {
            awaitEachOnce(count);
            assertThat(effects().stream()
                            .collect(Collectors.groupingBy(number -> number % 5))
                            .values())
                    .allSatisfy(line -> assertThat(line).isSorted());
        }

        int count(String from) {
            return requireNonNull(new JdbcTemplate(pool).queryForObject("select count(*) from " + from, Integer.class));
        }

        void execute(String statements) {
            new JdbcTemplate(pool).execute(statements);
        }

        Connection connect() throws SQLException {
            return pool.getConnection();
        }
    }
}
