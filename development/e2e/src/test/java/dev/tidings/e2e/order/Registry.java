package dev.tidings.e2e.order;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.change.SharedDatabase;
import dev.tidings.e2e.change.Transport;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Publishers and the instances of one subscriber, each service with a store of its own, and a ledger of the effects. */
final class Registry implements AfterEachCallback {

    final String name = "order_" + UUID.randomUUID().toString().substring(0, 8);
    final String queue = name + ".addresses";
    final HikariDataSource pool = newPool();
    final JdbcTemplate sql = new JdbcTemplate(pool);

    /** Runs in each handler before its effect. */
    volatile MessageHandler<Step> beforeEffect = (step, tx) -> {};

    private final List<Tidings> instances = new ArrayList<>();
    private final AtomicInteger subscribers = new AtomicInteger();
    private Transport transport = Transport.POSTGRES;

    /** An event with its number among those of its customer. */
    public interface Step {
        String customer();

        int number();
    }

    public record Moved(String customer, int number) implements Step {}

    /** It has an exchange of its own. */
    public record Billed(String customer, int number) implements Step {}

    private static HikariDataSource newPool() {
        var config = SharedDatabase.poolOf(30);
        config.setMinimumIdle(1);
        return new HikariDataSource(config);
    }

    Registry() {
        PostgresStore.of(pool, name).migrate();
        sql.execute("create table " + name + ".effect (id serial, customer text, number int, instance int)");
    }

    void use(Transport chosen) {
        transport = chosen;
    }

    Tidings.Builder builder(String service) {
        return Tidings.builder()
                .source("urn:test:" + service)
                .startTimeout(Patience.OF_CONTRACTS)
                .failFast(true)
                .broker(transport.connect(pool, name))
                .format(CloudEventsJson.format())
                .event(EventClass.of(Moved.class, "customer.moved")
                        .exchange(name)
                        .subject(Moved::customer))
                .event(EventClass.of(Billed.class, "customer.billed")
                        .exchange(name + "-bills")
                        .subject(Billed::customer));
    }

    Tidings publisher(String service) {
        return start(builder(service)
                .types(PredecessorsTest.Touched.class)
                .store(PostgresStore.of(pool, name + "_" + service).migrate()));
    }

    /** Without a store, it sends subjects and no links, as other programs do. */
    Tidings peer() {
        return start(builder("peer"));
    }

    /** Starts an instance whose subscription has the default settings, apart from these. */
    Tidings subscriber(UnaryOperator<Subscription> settings, Class<?>... types) {
        return subscriber(builder("shipping").store(PostgresStore.of(pool, name)), settings, types);
    }

    /** Starts an instance that cannot reach its store while the flag is set. */
    Tidings subscriberCutOff(AtomicBoolean isCutOff, Class<?>... types) {
        var database = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                if (isCutOff.get()) throw new SQLException("down", "08001");
                return super.getConnection();
            }
        };
        return subscriber(
                builder("shipping").failFast(false).store(PostgresStore.of(database, name)),
                UnaryOperator.identity(),
                types);
    }

    private Tidings subscriber(Tidings.Builder builder, UnaryOperator<Subscription> settings, Class<?>... types) {
        int instance = subscribers.incrementAndGet();
        var subscription = Subscription.of(queue);
        for (var type : types) subscription = subscription.on(type, (message, tx) -> apply(message, tx, instance));
        return start(builder.subscribe(settings.apply(subscription)));
    }

    void subscribers(int count, Class<?>... types) {
        for (int i = 0; i < count; i++) subscriber(UnaryOperator.identity(), types);
    }

    private void apply(Message<?> message, Transaction tx, int instance) throws Exception {
        var step = (Step) message.data();
        beforeEffect.on(message.withData(step), tx);
        try (var insert = tx.connection()
                .prepareStatement("insert into " + name + ".effect (customer, number, instance) values (?, ?, ?)")) {
            insert.setString(1, step.customer());
            insert.setInt(2, step.number());
            insert.setInt(3, instance);
            insert.execute();
        }
    }

    Tidings start(Tidings.Builder builder) {
        var tidings = builder.build();
        instances.add(tidings);
        tidings.start();
        return tidings;
    }

    /** Commits each event by itself. */
    static void publish(Tidings publisher, Record... events) {
        for (var event : events) publisher.inTransaction(tx -> tx.publish(event));
    }

    /** Publishes events of other customers, until so many instances have each handled one. Then forgets their effects. */
    void awaitReaders(Tidings publisher, int count) {
        var published = new AtomicInteger();
        await().until(() -> {
            for (int i = 0; i < 20; i++) publish(publisher, new Moved("warm-" + published.incrementAndGet(), 0));
            return count("(select distinct instance from {schema}.effect) used") == count;
        });
        await().until(() -> count("{schema}.effect") == published.get());
        sql.execute("delete from " + name + ".effect");
    }

    int count(String from) {
        return requireNonNull(
                sql.queryForObject("select count(*) from " + from.replace("{schema}", name), Integer.class));
    }

    /** Returns the numbers of each customer's effects, in the order in which they were written. */
    Map<String, List<Integer>> effects() {
        var effects = new TreeMap<String, List<Integer>>();
        sql.query("select customer, number from " + name + ".effect order by id", row -> {
            effects.computeIfAbsent(row.getString(1), none -> new ArrayList<>()).add(row.getInt(2));
        });
        return effects;
    }

    void awaitEffects(int count) {
        await().until(() -> count("{schema}.effect") >= count);
    }

    /** Expects the numbers from 1 up for each customer. */
    void awaitInOrder(int customers, int eventsOfEach) {
        awaitEffects(customers * eventsOfEach);
        var expected = IntStream.rangeClosed(1, eventsOfEach).boxed().toList();
        assertThat(effects().values()).hasSize(customers).containsOnly(expected);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        instances.reversed().forEach(Tidings::close);
        pool.close();
    }
}
