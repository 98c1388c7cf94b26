package dev.tidings.e2e.moving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.acme.Customer;
import com.acme.Gift;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Publisher;
import dev.tidings.RawData;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.EventMapper;
import dev.tidings.spring.Subscribe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.support.JacksonMapperUtils;
import org.springframework.stereotype.Component;

/**
 * Three services on Spring Kafka form a chain: each change of a customer causes a gift, and the gift an invoice. Under
 * load, the one in the middle moves to Tidings, and keeps its consumer group.
 */
@Tag("release-examples")
class MoveFromSpringKafkaTest {

    private static final int CUSTOMERS = 40;
    private static final int CHANGES_UNDER_WAY = 80;
    private static final int CHANGES_PER_STEP = 400;
    private static final Instant SINCE = Instant.parse("2026-01-02T03:04:05.678Z");

    private final List<ConfigurableApplicationContext> running = new ArrayList<>();
    private final Semaphore room = new Semaphore(CHANGES_UNDER_WAY);
    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcClient jdbc = JdbcClient.create(pool);
    private volatile boolean isOpen = true;
    private EmbeddedDatabase database;

    // snippet: orders-on-tidings-and-kafka
    @Component
    record Orders(Books books, Publisher publisher) {

        @Subscribe(queue = "orders")
        void on(Customer customer) {
            books.note("customer", customer.id(), customer.email(), customer.since());
            publisher.publish(new Gift(customer.id(), customer.email()));
        }

        @Subscribe(queue = "orders", exchange = "customers", pattern = "#")
        void ignore(RawData other) {}
    }
    // end

    @Configuration(proxyBeanMethods = false)
    static class SameJson {

        // snippet: mapper-of-spring-kafka
        @Bean
        EventMapper eventMapper() {
            var mapper = JacksonMapperUtils.enhancedJsonMapper();
            return new EventMapper(mapper::writeValueAsBytes, mapper::readValue);
        }
        // end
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
        try (var admin = Admin.create(SharedTopic.settings())) {
            var topics = new ArrayList<>(
                    List.of(new NewTopic("customers", 4, (short) 1), new NewTopic("gifts", 3, (short) 1)));
            var existing = admin.listTopics().names().get();
            topics.removeIf(each -> existing.contains(each.name()));
            admin.createTopics(topics).all().get();
        }
    }

    @AfterEach
    void stop() {
        endTheLoad();
        running.forEach(ConfigurableApplicationContext::close);
        pool.close();
        database.close();
    }

    /** The second run also moves back: Spring Kafka goes on from the offsets that Tidings has committed in the first. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_service_moves_under_load_and_nothing_is_lost_doubled_or_reordered(boolean overlaps) throws Exception {
        var desk = onSpringKafka("customers", OnSpringKafka.Customers.class).getBean(Desk.class);
        var old = onSpringKafka("orders", OnSpringKafka.Orders.class);
        onSpringKafka("billing", OnSpringKafka.Billing.class);
        var load = new FutureTask<>(() -> change(desk));
        Thread.ofPlatform().daemon().start(load);
        awaitTraffic(OnSpringKafka.NAME);

        if (!overlaps) old.close();
        running.add(OnTidings.startOnKafka(
                database, own -> new Books(own, "orders", OnTidings.NAME, room), Orders.class, SameJson.class));
        if (overlaps) {
            awaitTraffic(OnTidings.NAME);
            awaitTraffic(OnSpringKafka.NAME);
            old.close();
        }
        awaitTraffic(OnTidings.NAME);
        endTheLoad();

        long changes = load.get();
        var lines = jdbc.sql("select count(distinct line) from entry").query(Long.class);
        await().untilAsserted(() -> assertThat(lines.single()).isEqualTo(2 * changes));
        var unfinished = jdbc.sql("select 1 from orders.outbox union all select 1 from orders.unhandled")
                .query(Long.class);
        await().until(() -> unfinished.list().isEmpty());
        running.forEach(ConfigurableApplicationContext::close);
        for (long id = 0; id < CUSTOMERS; id++) assertInOrder(id, changes);
        assertThat(Files.readString(Checkout.file("docs/guide/move-from-spring-kafka.md")))
                .contains(Files.readString(Path.of("src/test/resources/moving/orders-on-kafka.yaml")));
    }

    private ConfigurableApplicationContext onSpringKafka(String name, Class<?> service) {
        running.add(OnSpringKafka.start(service, new Books(jdbc, name, OnSpringKafka.NAME, room)));
        return running.getLast();
    }

    private void awaitTraffic(String library) {
        var handled = jdbc.sql("select count(*) from entry where service = 'orders' and library = ?")
                .param(library)
                .query(Long.class);
        long before = handled.single();
        await(library).until(() -> handled.single() >= before + CHANGES_PER_STEP);
    }

    /** Changes the customers in turn, as fast as the chain follows, and returns the number of changes. */
    private long change(Desk desk) throws InterruptedException {
        long sent = 0;
        for (room.acquire(); isOpen; room.acquire()) {
            desk.register(sent % CUSTOMERS, email(sent), SINCE);
            sent++;
        }
        return sent;
    }

    private void endTheLoad() {
        isOpen = false;
        room.release();
    }

    private static String email(long change) {
        return "zoë." + change + "@example.org";
    }

    private void assertInOrder(long id, long changes) {
        var emails = LongStream.iterate(id, each -> each < changes, each -> each + CUSTOMERS)
                .mapToObj(MoveFromSpringKafkaTest::email)
                .toList();
        assertThat(linesOf("orders", id))
                .isEqualTo(emails.stream()
                        .map(each -> Books.line("customer", id, each, SINCE))
                        .toList());
        assertThat(linesOf("billing", id))
                .isEqualTo(emails.stream()
                        .map(each -> Books.line("invoice", id, each))
                        .toList());
    }

    private List<@Nullable String> linesOf(String service, long id) {
        return jdbc.sql("select line from entry where service = ? and customer = ? order by number")
                .params(service, id)
                .query(String.class)
                .list();
    }
}
