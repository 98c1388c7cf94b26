package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.MessageHandler;
import dev.tidings.Ordering;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.rabbit.RabbitNode;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

/** RabbitMQ has a policy that drops a message at its fourth return. Messages that wait stay, and keep their order. */
@Tag("release-large")
@Tag("rabbitmq")
@SuppressWarnings("NullAway.Init") // JUnit calls the methods that set the fields
class DeliveryLimitTest {

    private static final int RESTARTS = 4;

    private static RabbitNode node;
    private static Connection operator;
    private static PooledDatabase database;

    private final String queue = "limited." + UUID.randomUUID();
    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private final List<Instance> instances = new CopyOnWriteArrayList<>();
    private final CountDownLatch goOn = new CountDownLatch(1);
    private final HikariDataSource pool = pool();
    private Store store = PostgresStore.of(pool);

    @BeforeAll
    static void startServers(@TempDir Path directory) throws Exception {
        node = RabbitNode.start();
        node.ctl("set_policy", "--apply-to", "queues", "limit", "^limited\\.", "{\"delivery-limit\":3}");
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        factory.setAutomaticRecoveryEnabled(false);
        operator = factory.newConnection();
        database = new PooledDatabase(directory);
        database.run(Migrations.script("tidings"));
    }

    @AfterAll
    static void stopServers() {
        operator.abort();
        node.close();
        database.close();
    }

    @AfterEach
    void closeInstances() {
        goOn.countDown();
        instances.forEach(Instance::close);
        pool.close();
    }

    @Test
    @Tag("sample")
    void a_paused_queue_loses_nothing_over_restarts() {
        store.parts().pauses().pause(queue, "the mail server moves");
        new Instance(noting()).publish(10).close();

        for (int i = 0; i < RESTARTS; i++) new Instance(noting()).close();

        store.parts().pauses().resume(queue);
        new Instance(noting());
        await().untilAsserted(() -> assertThat(handled).containsExactlyInAnyOrderElementsOf(upTo(10)));
    }

    @Test
    void a_paused_queue_loses_nothing_over_consumer_timeouts() throws Exception {
        store.parts().pauses().pause(queue, "the mail server moves");
        new Instance(noting()).publish(10).close();

        consumersMayTake(300, 100);
        try {
            var waiting = new Instance(noting());
            awaitThatAHeldMessageIsDropped();
            waiting.close();
        } finally {
            consumersMayTake(1_800_000, 60_000);
        }

        store.parts().pauses().resume(queue);
        new Instance(noting());
        await().untilAsserted(() -> assertThat(handled).containsExactlyInAnyOrderElementsOf(upTo(10)));
    }

    @Test
    void a_paused_ordered_queue_keeps_its_order_over_hand_overs() {
        store.parts().pauses().pause(queue, "the mail server moves");
        new Instance(noting().ordered().concurrency(32)).publish(12).close();
        new Instance(noting().ordered().concurrency(2)).close();

        store.parts().pauses().resume(queue);
        new Instance(noting().ordered());

        await().until(() -> handled.size() == 12);
        assertThat(handled).isEqualTo(upTo(12));
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCK", "SKIP"})
    void an_ordered_queue_keeps_its_order_if_instances_of_different_concurrency_die(Ordering ordering) {
        var first = new Instance(noting().ordered(ordering).concurrency(32), true).publish(12);
        await().until(() -> first.deliveries.size() >= 12);
        first.broker.close();
        var second = new Instance(noting().ordered(ordering).concurrency(2), true);
        await().until(() -> second.deliveries.size() >= 4);
        second.broker.close();

        new Instance(noting().ordered(ordering));

        await().until(() -> handled.size() == 12);
        assertThat(handled).isEqualTo(upTo(12));
    }

    @Test
    void an_open_breaker_loses_nothing_over_restarts() {
        var mails = CircuitBreaker.ofDefaults("mails");
        var failing = on((message, tx) -> {
                    goOn.await();
                    mails.transitionToForcedOpenState();
                    throw new IllegalStateException("the mail server is down");
                })
                .ordered()
                .circuitBreaker(Resilience4jBreaker.of(mails));
        var first = new Instance(failing).publish(10);
        await().until(() -> first.deliveries.size() >= 10);
        goOn.countDown();
        await().until(() -> mails.getState() == CircuitBreaker.State.FORCED_OPEN);
        first.close();

        for (int i = 0; i < RESTARTS; i++) new Instance(failing).close();

        new Instance(noting().ordered());
        await().untilAsserted(() -> assertThat(handled).isEqualTo(upTo(10)));
    }

    @Test
    @Tag("sample")
    void an_outage_of_the_database_loses_nothing_over_restarts() {
        store = PostgresStore.of(withoutPool());
        var first = new Instance(on((message, tx) -> {
                    goOn.await();
                    tx.connection().createStatement().execute("select 1");
                }))
                .publish(10);
        await().until(() -> first.deliveries.size() >= 10);

        database.stop();
        try {
            goOn.countDown();
            first.close();
            for (int i = 1; i < RESTARTS; i++) new Instance(noting()).close();
        } finally {
            database.start();
        }

        new Instance(noting());
        await().untilAsserted(() -> assertThat(handled).containsExactlyInAnyOrderElementsOf(upTo(10)));
    }

    /** Holds a message of another queue through consumer timeouts, until the policy drops it. */
    private void awaitThatAHeldMessageIsDropped() throws Exception {
        var control = queue + ".control";
        try (var channel = operator.createChannel()) {
            channel.queueDeclare(control, true, false, false, Map.of("x-queue-type", "quorum"));
            channel.confirmSelect();
            channel.basicPublish("", control, null, new byte[0]);
            channel.waitForConfirmsOrDie();
        }
        for (int i = 0; i < RESTARTS; i++) {
            var holding = operator.createChannel();
            holding.basicConsume(control, false, (tag, delivery) -> {}, tag -> holding.abort());
            await().until(() -> !holding.isOpen());
        }
    }

    /** Applies from the next channel on. */
    private static void consumersMayTake(int millis, int looks) {
        node.ctl(
                "eval",
                "application:set_env(rabbit, consumer_timeout, " + millis
                        + "), application:set_env(rabbit, channel_tick_interval, " + looks + ").");
    }

    private Subscription noting() {
        return on((message, tx) -> handled.add(Integer.parseInt(message.data().email())));
    }

    private Subscription on(MessageHandler<UserCreated> handler) {
        return Subscription.of(queue).formerly().on(UserCreated.class, handler);
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    private static HikariDataSource pool() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setMinimumIdle(0);
        pool.setMaximumPoolSize(20);
        return pool;
    }

    /** Fails at once during an outage, while a pool would wait. */
    private static DataSource withoutPool() {
        var source = new PGSimpleDataSource();
        source.setUrl(database.jdbcUrl());
        return source;
    }

    /** A started instance. A message to a second queue shows that it has begun to consume whatever it will. */
    private final class Instance {

        private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
        private final Broker broker;
        private final Tidings tidings;
        private volatile boolean consumes;

        Instance(Subscription subscription) {
            this(subscription, false);
        }

        /** @param isFrozen whether it gets deliveries and does nothing with them */
        Instance(Subscription subscription, boolean isFrozen) {
            broker = RabbitBroker.builder(node.uri())
                    .confirmTimeout(Patience.OF_CONTRACTS)
                    .build();
            tidings = Tidings.builder()
                    .source("urn:test:service")
                    .broker(watched(isFrozen))
                    .format(CloudEventsJson.format())
                    .store(store)
                    .subscribe(subscription)
                    .subscribe(Subscription.of("second." + queue)
                            .formerly()
                            .atLeastOnce()
                            .on(EmailSent.class, (sent, tx) -> {}))
                    .build();
            instances.add(this);
            tidings.start();
            await().until(() -> broker.takesMessages()
                    && broker.depths(List.of("second." + queue)).size() == 1);
            tidings.publisher().publish(new EmailSent("ada"));
            await().until(() -> consumes);
        }

        private Broker watched(boolean isFrozen) {
            return new ForwardingBroker(broker) {
                @Override
                public Consumption consume(String name, int prefetch, Consumer<Delivery> receiver) {
                    return super.consume(name, prefetch, delivery -> {
                        if (name.equals(queue)) {
                            deliveries.add(delivery);
                            if (!isFrozen) receiver.accept(delivery);
                        } else {
                            consumes = true;
                            delivery.ack();
                        }
                    });
                }
            };
        }

        /** Publishes messages of one subject, numbered from 1. */
        Instance publish(int messages) {
            for (int number : upTo(messages)) tidings.publisher().publish(new UserCreated("ada", "" + number));
            return this;
        }

        void close() {
            tidings.close();
        }
    }
}
