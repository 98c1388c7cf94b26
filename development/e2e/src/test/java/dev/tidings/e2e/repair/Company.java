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
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.QueueCount;
import dev.tidings.operations.audit.Repair;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Services with a database each, which a test can back up and restore. Their queues have another database. */
final class Company implements AfterEachCallback {

    static final Duration WEEK = Duration.ofDays(7);

    private static @Nullable EmbeddedDatabase server;

    private final List<Office> offices = new ArrayList<>();
    private final HikariDataSource queues = pool(copyOf("template0"));
    private final List<HikariDataSource> brokers = new ArrayList<>(List.of(queues));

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
        pool.setMinimumIdle(1);
        pool.addDataSourceProperty("currentSchema", "public,tidings");
        return pool;
    }

    private static String copyOf(String database) {
        var name = "d" + UUID.randomUUID().toString().substring(0, 8);
        new JdbcTemplate(new DriverManagerDataSource(urlOf("tidings")))
                .execute("create database " + name + " template " + database);
        return name;
    }

    /** Starts a service with the archive. */
    Office open(String name, UnaryOperator<Tidings.Builder> code) {
        var office = found(name);
        office.deploy(builder -> code.apply(builder.archive(WEEK)));
        return office;
    }

    Office open(String name, Subscription subscription) {
        return open(name, builder -> builder.subscribe(subscription));
    }

    /** Creates only the database of a service. */
    Office found(String name) {
        return found(name, queues, UnaryOperator.identity());
    }

    Office found(String name, HikariDataSource broker, UnaryOperator<Broker> wrapper) {
        offices.add(new Office(name, broker, wrapper));
        return offices.getLast();
    }

    /** Returns the database for the queues of one more tenant. */
    HikariDataSource newBroker() {
        brokers.add(pool(copyOf("template0")));
        return brokers.getLast();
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
        return services(offices);
    }

    Answers<Service> services(List<Office> named) {
        return new Answers<>(
                named.stream()
                        .map(each -> new Service(each.toString(), each.pool, "tidings"))
                        .map(each -> new Answers.Answer<>(each, each))
                        .toList(),
                List.of());
    }

    AuditReport audit() throws SQLException {
        return Audit.of(services(), List.of(), null);
    }

    QueueCount audit(String queue) throws SQLException {
        return Audit.of(services(), List.of(queue), null).queues().getFirst();
    }

    Repair plan(String queue, @Nullable Instant since) throws Exception {
        return Repair.of(services(), null, queue, since);
    }

    long repair(String queue) throws Exception {
        return repair(queue, null);
    }

    long repair(String queue, @Nullable Instant since) throws Exception {
        return plan(queue, since).run("ada", "", count -> {});
    }

    long repair(Office office) throws Exception {
        return Repair.of(services(), office.toString(), office.name, null).run("ada", "", count -> {});
    }

    Operator operator() {
        return new Operator(offices.stream().map(each -> urlOf(each.database)).toList());
    }

    void purge(String queue) {
        purge(queues, queue);
    }

    private static void purge(HikariDataSource broker, String queue) {
        new JdbcTemplate(broker)
                .update(
                        "delete from tidings_broker.message where queue = (select id from tidings_broker.queue where name = ?)",
                        queue);
    }

    /** Waits until no message is in an outbox, in a queue, or due in a store. */
    void awaitQuiet() {
        for (int hop = 0; hop < 3; hop++)
            await().until(() -> offices.stream()
                            .allMatch(each -> new JdbcTemplate(each.broker)
                                    .queryForList("select 1 from tidings_broker.message")
                                    .isEmpty())
                    && offices.stream()
                            .allMatch(each ->
                                    each.count("unhandled where state in ('RETRY', 'BEHIND')") + each.count("outbox")
                                            == 0));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        for (var office : offices) {
            office.stop();
            office.pool.close();
        }
        brokers.forEach(HikariDataSource::close);
    }

    /** One service. */
    final class Office {

        private final String name;
        private final String label;
        private final HikariDataSource broker;
        private final UnaryOperator<Broker> wrapper;
        private boolean isRunning;
        private String database = copyOf("migrated");
        private String backup = "migrated";
        private HikariDataSource pool = pool(database);
        private UnaryOperator<Tidings.Builder> code = UnaryOperator.identity();
        private @Nullable Tidings tidings;

        private Office(String name, HikariDataSource broker, UnaryOperator<Broker> wrapper) {
            this.name = name;
            this.broker = broker;
            this.wrapper = wrapper;
            long namesakes =
                    offices.stream().filter(each -> each.name.equals(name)).count();
            this.label = namesakes == 0 ? name : name + (namesakes + 1);
        }

        /** Returns its name for the tool. */
        @Override
        public String toString() {
            return label;
        }

        String url() {
            return urlOf(database);
        }

        /** Empties the queues of this service. */
        void purge() {
            for (var queue : new JdbcTemplate(pool).queryForList("select queue from service_queue", String.class))
                Company.purge(broker, requireNonNull(queue));
        }

        void onBroker(String statement) {
            new JdbcTemplate(broker).execute(statement);
        }

        void startIfStopped() {
            if (!isRunning) start();
        }

        void deploy(UnaryOperator<Tidings.Builder> version) {
            stop();
            code = version;
            start();
        }

        void start() {
            tidings = code.apply(builder()).build();
            tidings.start();
            isRunning = true;
        }

        Tidings.Builder builder() {
            return Tidings.builder()
                    .source("urn:test:" + name)
                    .startTimeout(Patience.OF_CONTRACTS)
                    .broker(wrapper.apply(PostgresBroker.of(broker)))
                    .format(CloudEventsJson.format())
                    .store(PostgresStore.of(pool))
                    .types(Placed.class, Billed.class);
        }

        Tidings tidings() {
            return requireNonNull(tidings);
        }

        /** On a busy machine, a stop may not wait for the end of its records. */
        void stop() {
            if (tidings != null) tidings.close();
            isRunning = false;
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

        /** Waits until the service reports that a queue has been read up to now, and then skips the audit's margin. */
        void awaitRead(String queue) {
            var now = new JdbcTemplate(pool).queryForObject("select now()::text", String.class);
            await().until(() -> count("archive_queue where queue = '" + queue + "' and passed > '" + now + "'") == 1);
            execute("update archive_queue set passed = passed + interval '1 minute'");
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
