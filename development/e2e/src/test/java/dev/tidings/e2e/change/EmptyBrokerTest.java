package dev.tidings.e2e.change;

import static java.time.ZoneOffset.UTC;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.BrokerStatus;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.io.IOException;
import java.net.URI;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker returns without its data. Each service has its own store, and its own line to the broker. */
class EmptyBrokerTest {

    private static final List<Integer> ALL = IntStream.range(0, 100).boxed().toList();

    abstract static class Cases {

        @RegisterExtension
        final Bank bank = new Bank(Transport.POSTGRES);

        private final Deque<AutoCloseable> opened = new ArrayDeque<>();

        abstract FaultProxy newLine() throws IOException;

        abstract Broker connect(FaultProxy line);

        abstract void loseAllData();

        <T extends AutoCloseable> T closedLater(T resource) {
            opened.push(resource);
            return resource;
        }

        @AfterEach
        void close() throws Exception {
            for (var each : opened) each.close();
        }

        final class Service {

            final String name;
            final FaultProxy line = closedLater(newLine());
            final List<Integer> handled = new CopyOnWriteArrayList<>();
            Broker broker;
            Tidings tidings;

            Service(String name) throws IOException {
                this.name = name;
                this.broker = connect(line);
                this.tidings = started();
            }

            private Tidings started() {
                var builder = bank.builder()
                        .broker(broker)
                        .source("urn:test:" + name)
                        .store(PostgresStore.of(bank.pool, bank.name + "_" + name)
                                .migrate());
                if (!name.equals("till"))
                    builder.subscribe(Subscription.of(name)
                            .on(
                                    Paid.class,
                                    (message, tx) -> handled.add(message.data().number())));
                var instance = closedLater(builder.build());
                instance.start();
                return instance;
            }

            void startAgain() {
                broker = connect(line);
                tidings = started();
            }

            void cutOff() {
                line.freeze(Direction.TO_SERVER);
                line.reset();
                await().until(() -> !(broker.status() instanceof BrokerStatus.Connected));
            }

            void awaitQueue() {
                var admin = broker.admin().queues();
                await().ignoreExceptions()
                        .until(() -> Objects.requireNonNull(admin.depthOf(name)).consumers() > 0);
            }

            void publishAll() {
                for (int number : ALL) tidings.inTransaction(tx -> tx.publish(new Paid("account-" + number, number)));
            }

            boolean isHolding() {
                return Objects.requireNonNull(broker.admin().knownTopology()).isHolding();
            }

            boolean hasSentAll() {
                return bank.countIn(name, "outbox") == 0;
            }

            void awaitAll() {
                await().untilAsserted(() -> assertThat(handled).containsExactlyInAnyOrderElementsOf(ALL));
            }
        }

        /** The quick subscriber declares the exchange before the publisher can miss it. */
        final void returnEmpty() throws IOException {
            var quick = new Service("quick");
            var slow = new Service("slow");
            var stopped = new Service("stopped");
            var till = new Service("till");
            stopped.tidings.close();

            till.cutOff();
            slow.cutOff();
            till.publishAll();
            loseAllData();
            quick.awaitQueue();
            till.line.thaw();
            await().until(() -> till.isHolding() || till.hasSentAll());
            slow.line.thaw();

            quick.awaitAll();
            slow.awaitAll();
            stopped.startAgain();
            assertThat(Bank.awaitTrouble(stopped.tidings, "topology-lost")).containsPattern("between 20.* and 20");
            assertThat(stopped.handled).isEmpty();
        }

        @Test
        @Tag("release-large")
        void a_publisher_that_starts_on_the_empty_broker_waits_too() throws IOException {
            var slow = new Service("slow");
            var till = new Service("till");
            till.cutOff();
            till.publishAll();
            till.tidings.close();
            slow.cutOff();

            loseAllData();
            till.line.thaw();
            till.startAgain();
            await().until(() -> !till.tidings.troubles().isEmpty() || till.hasSentAll());
            slow.line.thaw();

            slow.awaitAll();
        }

        @Test
        @Tag("release-large")
        void a_broker_that_keeps_its_data_causes_neither_a_wait_nor_a_report() throws IOException {
            var slow = new Service("slow");
            var till = new Service("till");
            till.cutOff();
            slow.cutOff();
            till.publishAll();
            till.line.thaw();
            slow.line.thaw();

            await().until(() -> {
                assertThat(till.isHolding()).isFalse();
                return till.hasSentAll();
            });
            slow.awaitAll();
            slow.tidings.close();
            slow.startAgain();
            assertThat(slow.tidings.troubles()).map(Trouble::code).doesNotContain("topology-lost");
        }
    }

    @Nested
    @Tag("rabbitmq")
    class OnRabbit extends Cases {

        private final RabbitNode node = RabbitNode.shared();
        private String configure = ".*";

        OnRabbit() {
            addVhost();
        }

        private void addVhost() {
            node.ctl("add_vhost", bank.name);
            permit();
        }

        private void permit() {
            node.ctl("set_permissions", "-p", bank.name, "guest", configure, ".*", ".*");
        }

        @Override
        FaultProxy newLine() throws IOException {
            return new FaultProxy("broker", node.port(), Protocol.AMQP);
        }

        @Override
        Broker connect(FaultProxy line) {
            return RabbitBroker.builder(URI.create("amqp://guest:guest@127.0.0.1:" + line.port() + "/" + bank.name))
                    .build();
        }

        @Override
        void loseAllData() {
            node.ctl("delete_vhost", bank.name);
            addVhost();
        }

        @Test
        @Tag("faults")
        void running_subscribers_lose_nothing_and_a_late_one_reports_its_time() throws IOException {
            returnEmpty();
        }

        @Test
        @Tag("release-large")
        void this_holds_without_the_permission_for_the_marker() throws IOException {
            configure = "^(?!tidings\\.)";
            permit();
            returnEmpty();
        }

        @Test
        @Tag("release-large")
        void queues_that_a_file_of_definitions_has_restored_are_reported() throws IOException {
            var stopped = new Service("stopped");
            stopped.tidings.close();
            loseAllData();
            try (var definitions = bank.builder()
                    .broker(connect(stopped.line))
                    .source("urn:test:definitions")
                    .subscribe(Subscription.of("stopped").on(Paid.class, (message, tx) -> {}))
                    .build()) {
                definitions.start();
            }

            stopped.startAgain();

            assertThat(Bank.awaitTrouble(stopped.tidings, "topology-lost")).contains("this queue");
        }

        @Test
        @Tag("faults")
        void an_export_of_definitions_lacks_the_marker() throws IOException {
            new Service("till");
            await().until(() -> !markers().isEmpty());

            assertThat(node.ctl("export_definitions", "-"))
                    .contains(bank.name)
                    .doesNotContain("tidings.marker.urn:test:till");
        }

        @Test
        @Tag("release-large")
        void the_marker_of_an_export_of_the_last_hour_does_not_hide_the_loss() throws Exception {
            var stopped = stoppedWithMarkerOf(
                    LocalDateTime.now(UTC).truncatedTo(HOURS).minusHours(1));

            stopped.startAgain();

            assertThat(Bank.awaitTrouble(stopped.tidings, "topology-lost")).contains("this queue");
        }

        @Test
        @Tag("release-large")
        void a_service_that_has_rested_for_days_finds_its_marker_and_replaces_it() throws Exception {
            var day = LocalDateTime.now(UTC).truncatedTo(HOURS).minusDays(9);
            var stopped = stoppedWithMarkerOf(day);
            bank.execute("update {schema}_stopped.service_topology set seen_at = '" + day + "Z'");

            stopped.startAgain();

            assertThat(stopped.isHolding()).isFalse();
            await().untilAsserted(
                            () -> assertThat(markers()).isNotEmpty().noneMatch(each -> each.endsWith(suffixOf(day))));
        }

        private static String suffixOf(LocalDateTime time) {
            return time.toString().replaceAll("[-:]", "");
        }

        private Service stoppedWithMarkerOf(LocalDateTime time) throws Exception {
            var stopped = new Service("stopped");
            await().until(() -> bank.countIn("stopped", "service_topology where kind = 'marker'") == 2);
            stopped.tidings.close();
            var factory = new ConnectionFactory();
            factory.setUri("amqp://guest:guest@127.0.0.1:" + node.port() + "/" + bank.name);
            try (var connection = factory.newConnection()) {
                var channel = connection.createChannel();
                for (var each : markers()) channel.exchangeDelete(each);
                channel.exchangeDeclare(
                        "tidings.marker.urn:test:stopped." + suffixOf(time), "topic", true, false, true, null);
            }
            return stopped;
        }

        private List<String> markers() {
            return node.ctl("list_exchanges", "-p", bank.name, "name")
                    .lines()
                    .filter(each -> each.startsWith("tidings.marker.urn"))
                    .toList();
        }
    }

    @Nested
    class OnPostgres extends Cases {

        private final URI database = URI.create(bank.pool.getJdbcUrl().substring("jdbc:".length()));

        @Override
        FaultProxy newLine() throws IOException {
            return new FaultProxy("queues", database.getPort(), Protocol.POSTGRES);
        }

        @Override
        Broker connect(FaultProxy line) {
            var pool = closedLater(new HikariDataSource());
            pool.setJdbcUrl(bank.pool.getJdbcUrl().replace(":" + database.getPort(), ":" + line.port()));
            pool.setUsername(bank.pool.getUsername());
            pool.setPassword(bank.pool.getPassword());
            pool.setMaximumPoolSize(4);
            return PostgresBroker.builder(pool).schema(bank.name + "_queues").build();
        }

        @Override
        void loseAllData() {
            await().ignoreExceptions()
                    .until(
                            () -> { // a running client can win a deadlock
                                bank.execute("drop schema {schema}_queues cascade");
                                return true;
                            });
        }

        @Test
        @Tag("release-large")
        void running_subscribers_lose_nothing_and_a_late_one_reports_its_time() throws IOException {
            returnEmpty();
        }
    }
}
