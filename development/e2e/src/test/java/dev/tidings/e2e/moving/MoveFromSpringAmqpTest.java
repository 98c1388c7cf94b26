package dev.tidings.e2e.moving;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.acme.Customer;
import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.spring.Subscribe;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Three services on Spring AMQP form a ring: a customer causes a gift and an order, and the order an invoice. Under
 * load, each moves to Tidings between two that stay. In the end all three have moved.
 */
@Tag("rabbitmq")
@Tag("release-examples")
class MoveFromSpringAmqpTest {

    private static final List<String> SERVICES = List.of("customers", "orders", "billing");
    private static final List<String> QUEUES = List.of("customers.invoices", "orders.customers", "billing.orders");
    private static final int CUSTOMERS_UNDER_WAY = 25;
    private static final int CUSTOMERS_PER_STEP = 100;

    private final URI broker = RabbitNode.shared().uri();
    private final Map<String, ConfigurableApplicationContext> running = new ConcurrentHashMap<>();
    private final Semaphore room = new Semaphore(CUSTOMERS_UNDER_WAY);

    /** Held during a registration, so that the customer service is not closed under it. */
    private final ReentrantLock entrance = new ReentrantLock(true);

    private final FutureTask<Long> load = new FutureTask<>(this::register);
    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcClient jdbc = JdbcClient.create(pool);
    private final AtomicLong sent = new AtomicLong();
    private volatile boolean isOpen = true;
    private EmbeddedDatabase database;

    @BeforeEach
    void startTheDatabase(@TempDir Path directory) {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        jdbc.sql(Books.TABLE).update();
    }

    @AfterEach
    void stop() {
        endTheLoad();
        running.values().forEach(ConfigurableApplicationContext::close);
        pool.close();
        database.close();
    }

    @Test
    void each_service_moves_under_load_and_nothing_is_lost_or_misread() throws Exception {
        for (var service : SERVICES) replace(service, onSpringAmqp(service));
        Thread.ofPlatform().daemon().start(load);
        awaitTraffic(Set.of());

        for (var service : SERVICES) {
            replace(service, onTidings(service));
            awaitTraffic(Set.of(service));
            if (!service.equals(SERVICES.getLast())) moveBack(service);
        }
        replace("customers", onTidings("customers"));
        replace("orders", onTidings("orders"));
        awaitTraffic(Set.copyOf(SERVICES));
        endTheLoad();

        var expected = linesOf(load.get());
        var lines = jdbc.sql("select line from entry").query(String.class);
        await().untilAsserted(() -> assertThat(lines.set()).isEqualTo(expected));
        for (var service : SERVICES) await().until(() -> unfinished(service) == 0);
        running.values().forEach(ConfigurableApplicationContext::close);
        assertThat(jdbc.sql("select line from entry where library = ? and service = 'billing'")
                        .param(OnTidings.NAME)
                        .query(String.class)
                        .list())
                .as("effects behind the inbox")
                .doesNotHaveDuplicates();
        removeTheQueuesWithoutDeadLetters();
        assertThat(Files.readString(Checkout.file("docs/guide/from-spring-amqp.md")))
                .contains(Files.readString(Path.of("src/test/resources/moving/orders.yaml")));
    }

    /** Reads a row and saves it, as a listener with one thread may. */
    record Stock(JdbcClient jdbc) {

        @Subscribe(queue = "orders.customers")
        void on(Customer customer) {
            int count = jdbc.sql("select count from public.stock")
                    .query(Integer.class)
                    .single();
            jdbc.sql("update public.stock set count = ?").param(count - 1).update();
        }
    }

    @Test
    void the_settings_of_the_guide_lose_no_update_and_no_message_of_one_customer() throws Exception {
        jdbc.sql("create table stock as select 200 as count").update();
        onSpringAmqp("orders").close();
        replace("customers", onSpringAmqp("customers"));
        var desk = requireNonNull(running.get("customers")).getBean(Desk.class);
        for (int i = 0; i < 200; i++) desk.register(i % 3, email(i), since(i));

        running.put(
                "orders",
                OnTidings.application("orders", database, own -> new Books(own, "orders", OnTidings.NAME, room))
                        .sources(Stock.class)
                        .run(
                                "--spring.config.location=classpath:moving/orders.yaml",
                                "--tidings.scan-packages=com.acme",
                                "--tidings.broker.existing-exchanges=customers,orders",
                                "--tidings.broker.uri=" + broker));

        await().until(() ->
                jdbc.sql("select count from stock").query(Integer.class).single() == 0);
        running.values().forEach(ConfigurableApplicationContext::close);
        removeTheQueuesWithoutDeadLetters();
    }

    private ConfigurableApplicationContext onSpringAmqp(String service) {
        return OnSpringAmqp.start(service, broker, new Books(jdbc, service, OnSpringAmqp.NAME, room));
    }

    private ConfigurableApplicationContext onTidings(String service) {
        return OnTidings.start(service, broker, database, own -> new Books(own, service, OnTidings.NAME, room));
    }

    /** As in a rolling deployment, both instances read the queue until the old one stops. */
    private void replace(String service, ConfigurableApplicationContext next) {
        var old = switchTo(service, next);
        if (old != null) old.close();
    }

    private @Nullable ConfigurableApplicationContext switchTo(String service, ConfigurableApplicationContext next) {
        entrance.lock();
        try {
            return running.put(service, next);
        } finally {
            entrance.unlock();
        }
    }

    /** Only Tidings can finish the work in its tables. So the load pauses until they are empty. */
    private void moveBack(String service) {
        var tidings = requireNonNull(switchTo(service, onSpringAmqp(service)));
        entrance.lock();
        try (tidings) {
            var lines = jdbc.sql("select count(distinct line) from entry").query(Long.class);
            await().until(() -> lines.single() == 4 * sent.get());
            await().until(() -> unfinished(service) == 0);
        } finally {
            entrance.unlock();
        }
    }

    private long unfinished(String schema) {
        return jdbc.sql("select (select count(*) from %1$s.outbox) + (select count(*) from %1$s.scheduled)"
                        .concat(" + (select count(*) from %1$s.unhandled)")
                        .formatted(schema))
                .query(Long.class)
                .single();
    }

    /** Waits for customers who have gone round the whole ring, with exactly these services on Tidings. */
    private void awaitTraffic(Set<String> moved) {
        var customers =
                jdbc.sql("""
            select count(*) from (select from entry group by customer
            having count(*) >= 4 and bool_and((library = ?) = (service = any (string_to_array(?, ','))))) done""").params(OnTidings.NAME, String.join(",", moved)).query(Long.class);
        long before = customers.single();
        await().until(() -> load.isDone() || customers.single() >= before + CUSTOMERS_PER_STEP);
        if (load.isDone()) throw new AssertionError("a registration failed", load.exceptionNow());
    }

    /** Registers customers as fast as the ring finishes them, and returns their number. */
    private long register() throws InterruptedException {
        for (room.acquire(); isOpen; room.acquire()) {
            entrance.lock();
            try {
                long id = sent.getAndIncrement();
                requireNonNull(running.get("customers")).getBean(Desk.class).register(id, email(id), since(id));
            } finally {
                entrance.unlock();
            }
        }
        return sent.get();
    }

    private void endTheLoad() {
        isOpen = false;
        room.release();
    }

    private static String email(long customer) {
        return "zoë." + customer + "@example.org";
    }

    private static Instant since(long customer) {
        return Instant.parse("2026-01-02T03:04:05.678Z").plusSeconds(customer);
    }

    private static Set<String> linesOf(long customers) {
        var lines = new HashSet<String>();
        for (long id = 0; id < customers; id++) {
            lines.add(Books.line("customer", id, email(id), since(id)));
            lines.add(Books.line("gift", id, email(id)));
            lines.add(Books.line("order", id, "9.90"));
            lines.add(Books.line("invoice", id, "9.90"));
        }
        return lines;
    }

    private void removeTheQueuesWithoutDeadLetters() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(broker);
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            for (var queue : QUEUES) {
                channel.queueDelete(queue);
                assertThat(channel.queueDelete(queue + ".dlq").getMessageCount())
                        .as("dead letters of %s", queue)
                        .isZero();
            }
            for (var exchange : SERVICES) channel.exchangeDelete(exchange);
        }
    }
}
