package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The order of the messages that one transaction publishes without a subject, on each transport. */
@Tag("faults")
@SuppressWarnings("NullAway.Init") // JUnit calls the method that sets the field
class TransactionOrderTest {
    private static final int PAIRS = 100;

    private static PooledDatabase database;

    private final String name = "pairs_" + UUID.randomUUID().toString().substring(0, 8);

    public record Half(int pair, boolean second) {}

    @BeforeAll
    static void startDatabase(@TempDir Path directory) throws SQLException {
        database = new PooledDatabase(directory);
    }

    @AfterAll
    static void stopDatabase() {
        database.close();
    }

    @Test
    @Tag("rabbitmq")
    void no_pair_is_reversed_on_rabbitmq() throws Exception {
        var uri = RabbitNode.shared().uri();
        assertPairsInOrder(pool -> RabbitBroker.builder(uri).build());
    }

    @Test
    void no_pair_is_reversed_on_kafka() throws Exception {
        assertPairsInOrder(pool -> KafkaBroker.of(SharedKafka.servers(), name));
    }

    @Test
    void no_pair_is_reversed_on_postgresql() throws Exception {
        assertPairsInOrder(PostgresBroker::of);
    }

    @Test
    void an_ordered_subscription_runs_other_transactions_at_the_same_time_and_says_so() {
        var log = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(Subscription.class);
        log.start();
        logger.addAppender(log);
        var running = new CountDownLatch(2);
        var subscription = Subscription.of(name)
                .ordered()
                .on(UserCreated.class, (message, tx) -> {})
                .on(Half.class, (message, tx) -> {
                    running.countDown();
                    running.await();
                });
        try (var tidings = service(InMemoryBroker.create().connect(), InMemoryStore.create())
                .subscribe(subscription)
                .build()) {
            tidings.start();
            for (int pair : List.of(1, 2)) tidings.inTransaction(tx -> tx.publishAll(halvesOf(pair)));

            await().until(() -> running.getCount() == 0);
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list.toString()).contains("ordered without a subject, queue=" + name + " types=[pair.half]");
    }

    private void assertPairsInOrder(Function<DataSource, Broker> broker) throws SQLException {
        var ordered = new CopyOnWriteArrayList<Half>();
        var single = new CopyOnWriteArrayList<Half>();
        var config = new HikariConfig();
        config.setJdbcUrl(database.jdbcUrl());
        try (var pool = new HikariDataSource(config);
                var tidings = service(
                                broker.apply(pool), PostgresStore.of(pool, name).migrate())
                        .subscribe(Subscription.of(name + ".ordered")
                                .ordered()
                                .on(Half.class, (message, tx) -> ordered.add(message.data())))
                        .subscribe(Subscription.of(name + ".single")
                                .concurrency(1)
                                .on(Half.class, (message, tx) -> single.add(message.data())))
                        .build()) {
            tidings.start();
            for (int pair = 0; pair < PAIRS; pair++) {
                var halves = halvesOf(pair);
                if (pair % 2 == 0) tidings.inTransaction(tx -> halves.forEach(tx::publish));
                else
                    try (var connection = pool.getConnection()) {
                        connection.setAutoCommit(false);
                        for (var half : halves)
                            new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                                    .execute((Connection wrapper) ->
                                            tidings.join(wrapper).publish(half));
                        connection.commit();
                    }
            }
            await().until(() -> ordered.size() + single.size() == 4 * PAIRS);

            assertThat(List.of(reversedIn(ordered), reversedIn(single))).containsExactly(0L, 0L);
        }
    }

    private static List<Half> halvesOf(int pair) {
        return List.of(new Half(pair, false), new Half(pair, true));
    }

    private static long reversedIn(List<Half> handled) {
        return IntStream.range(0, PAIRS)
                .filter(pair -> handled.indexOf(new Half(pair, true)) < handled.indexOf(new Half(pair, false)))
                .count();
    }

    private Tidings.Builder service(Broker broker, Store store) {
        return Tidings.builder()
                .source("urn:test:pairs")
                .startTimeout(Patience.OF_CONTRACTS)
                .broker(broker)
                .store(store)
                .format(CloudEventsJson.format())
                .event(EventClass.of(Half.class, "pair.half").exchange(name));
    }
}
