package dev.tidings.e2e.moving;

import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.acme.Order;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.e2e.boot.SecureKafka;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Subscribe;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * A service reads one class from two topics in one group, and sends it to a third. Under load, it moves from Spring
 * Kafka to Tidings, and gets no new right.
 */
@Tag("release-examples")
class MoveWithSeveralTopicsTest {

    private static final String USER = "mover";
    private static final int CUSTOMERS = 40;
    private static final int ORDERS_PER_STEP = 200;

    private final SecureKafka kafka = SecureKafka.shared();
    private final List<ConfigurableApplicationContext> running = new ArrayList<>();
    private final Semaphore room = new Semaphore(ORDERS_PER_STEP);
    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcClient jdbc = JdbcClient.create(pool);
    private volatile boolean isOpen = true;
    private EmbeddedDatabase database;

    MoveWithSeveralTopicsTest() throws Exception {}

    record Before(Books books, KafkaTemplate<String, Object> kafka) {

        @KafkaListener(topics = "orders", groupId = "orders")
        void placed(Order order) {
            books.note("placed", order.customerId(), order.total());
        }

        @KafkaListener(topics = "payment-orders", groupId = "orders")
        void paid(Order order) {
            books.note("paid", order.customerId(), order.total());
            kafka.send("paid-orders", Long.toString(order.customerId()), order).join();
        }
    }

    record After(Books books, Publisher publisher) {

        // snippet: several-topics
        @Subscribe(queue = "orders", exchange = "orders")
        void placed(Order order) {
            books.note("placed", order.customerId(), order.total());
        }

        @Subscribe(queue = "orders", exchange = "payment-orders")
        void paid(Order order) {
            books.note("paid", order.customerId(), order.total());
            publisher.publish(order, PublishOptions.none().exchange("paid-orders"));
        }
        // end
    }

    record Neighbours(Books books, KafkaTemplate<String, Object> kafka) {

        void send(Order order) {
            for (var topic : List.of("orders", "payment-orders"))
                kafka.send(topic, Long.toString(order.customerId()), order).join();
        }

        @KafkaListener(topics = "paid-orders", groupId = "billing")
        void on(Order order) {
            books.note("invoice", order.customerId(), order.total());
        }
    }

    @BeforeEach
    void startTheServers(@TempDir Path directory) throws Exception {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        jdbc.sql(Books.TABLE).update();
        jdbc.sql("alter table entry add number bigserial").update();
        kafka.create("orders", 4, Map.of());
        kafka.create("payment-orders", 3, Map.of());
        kafka.create("paid-orders", 2, Map.of());
        kafka.grant(USER, READ, GROUP, "orders");
        kafka.grant(USER, READ, TOPIC, "orders");
        kafka.grant(USER, READ, TOPIC, "payment-orders");
        kafka.grant(USER, WRITE, TOPIC, "paid-orders");
    }

    @AfterEach
    void stop() throws Exception {
        endTheLoad();
        running.forEach(ConfigurableApplicationContext::close);
        pool.close();
        database.close();
        kafka.clear();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_record_takes_effect_once_and_in_the_order_of_its_key(boolean overlaps) throws Exception {
        var neighbours = onSpringKafka(SecureKafka.ROOT, Neighbours.class).getBean(Neighbours.class);
        var old = onSpringKafka(USER, Before.class);
        var load = new FutureTask<>(() -> order(neighbours));
        Thread.ofPlatform().daemon().start(load);
        awaitTraffic(OnSpringKafka.NAME, "paid");

        if (!overlaps) {
            old.close();
            await("a backlog").until(room::hasQueuedThreads);
        }
        var moved = onTidings();
        awaitTraffic(OnTidings.NAME, ""); // the old instance may keep a whole topic
        old.close();
        awaitTraffic(OnTidings.NAME, "paid");
        endTheLoad();

        long orders = load.get();
        var lines = jdbc.sql("select count(distinct line) from entry").query(Long.class);
        await().untilAsserted(() -> assertThat(lines.single()).isEqualTo(3 * orders));
        assertThat(moved.getBean(Broker.class).conditions()).isEmpty();
        running.forEach(ConfigurableApplicationContext::close);
        for (var effect : List.of("placed", "paid", "invoice"))
            for (long id = 0; id < CUSTOMERS; id++) assertInOrder(effect, id, orders);
        assertThat(Files.readString(Checkout.file("docs/guide/move-from-spring-kafka.md")))
                .contains(Files.readString(Path.of("src/test/resources/moving/several-topics.yaml")));
    }

    private ConfigurableApplicationContext onSpringKafka(String user, Class<?> service) throws Exception {
        running.add(
                OnSpringKafka.start(service, new Books(jdbc, user, OnSpringKafka.NAME, room), kafka.settingsOf(user)));
        return running.getLast();
    }

    private ConfigurableApplicationContext onTidings() throws Exception {
        running.add(OnTidings.application("orders", database, own -> new Books(own, USER, OnTidings.NAME, room))
                .sources(After.class, MoveFromSpringKafkaTest.SameJson.class)
                .properties(kafka.propertiesOf(USER))
                .run(
                        "--spring.config.location=classpath:moving/orders-on-kafka.yaml,classpath:moving/several-topics.yaml",
                        "--tidings.scan-packages=com.acme",
                        "--tidings.subscriptions.orders.retry.initial=50ms"));
        return running.getLast();
    }

    private void awaitTraffic(String library, String effect) {
        var handled = jdbc.sql("select count(*) from entry where library = ? and starts_with(line, ?)")
                .params(library, effect)
                .query(Long.class);
        long before = handled.single();
        await(library).until(() -> handled.single() >= before + ORDERS_PER_STEP);
    }

    /** Orders for the customers in turn, as fast as the invoices follow, and returns the number of orders. */
    private long order(Neighbours neighbours) throws InterruptedException {
        long sent = 0;
        for (room.acquire(); isOpen; room.acquire()) {
            neighbours.send(new Order(sent % CUSTOMERS, BigDecimal.valueOf(sent)));
            sent++;
        }
        return sent;
    }

    private void endTheLoad() {
        isOpen = false;
        room.release();
    }

    private void assertInOrder(String effect, long id, long orders) {
        var lines = jdbc.sql("select line from entry where customer = ? and starts_with(line, ?) order by number")
                .params(id, effect)
                .query(String.class)
                .list();
        assertThat(lines)
                .isEqualTo(LongStream.iterate(id, each -> each < orders, each -> each + CUSTOMERS)
                        .mapToObj(each -> Books.line(effect, id, each))
                        .toList());
    }
}
