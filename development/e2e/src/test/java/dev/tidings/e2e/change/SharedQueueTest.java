package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Services with their own stores use the same name for a queue. */
@Tag("release-large")
class SharedQueueTest {
    private static final String CODE = "queue-shared";

    @Nested
    class OnPostgres extends Cases {
        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        @Tag("sample")
        void two_stores_on_one_queue_name_each_other() {
            var time = new FastTime(10); // a report needs two polls, which take half a minute
            var first = bank.start(bank.builder().environment(time), queueIn(bank, "same"), meant());
            var stranger = copy.start(bank.builder().environment(time), queueIn(copy, "same"), meant());

            awaitNamed(first, copy);
            awaitNamed(stranger, bank);
        }

        @Test
        void each_names_the_other_until_one_follows_the_remedy() throws Exception {
            shareAndPart(bank::builder);
        }
    }

    @Nested
    class OnKafka extends Cases {
        OnKafka() {
            super(Transport.KAFKA);
        }

        @Test
        void each_names_the_other_across_prefixes_until_one_follows_the_remedy() throws Exception {
            shareAndPart(() -> bank.builder()
                    .broker(kafka(copy.name)
                            .properties(Map.of("client.id", "own"))
                            .build()));
        }

        @EventType(value = "door.opened", exchange = "${env}.door.events")
        record Opened(String environment) {}

        @Test
        void environments_with_their_own_prefix_exchanges_and_queues_stay_apart() {
            var seen = new CopyOnWriteArrayList<Boolean>();
            var services = new HashMap<String, Tidings>();
            for (var each : List.of(bank, copy))
                services.put(
                        each.name,
                        each.start(
                                each.builder()
                                        .broker(kafka(each.name).build())
                                        .placeholders(name -> name.replace("${env}", each.name)),
                                Subscription.of(each.queue("doors"))
                                        .on(
                                                Opened.class,
                                                (message, tx) -> seen.add(message.data()
                                                        .environment()
                                                        .equals(each.name)))));

            for (int i = 0; i < 20; i++)
                services.forEach((name, service) -> service.publisher().publish(new Opened(name)));

            await().untilAsserted(() -> assertThat(seen).hasSize(40).containsOnly(true));
        }

        private static KafkaBroker.Builder kafka(String prefix) {
            return KafkaBroker.builder(SharedKafka.servers(), "bank").prefix(prefix);
        }
    }

    @Nested
    @Tag("rabbitmq")
    class OnRabbit extends Cases {
        /** The test replaces the broker of each service. */
        OnRabbit() {
            super(Transport.POSTGRES);
        }

        @Test
        void the_doctor_tells_two_stores_under_one_application_name_apart() {
            int port = FreePort.take();
            try (var node = RabbitNode.builder()
                    .plugins("rabbitmq_management")
                    .config("management.tcp.ip = 127.0.0.1", "management.tcp.port = " + port)
                    .start()) {
                Supplier<Tidings.Builder> builder = () -> bank.builder()
                        .broker(RabbitBroker.builder(node.uri())
                                .connectionName("bank")
                                .build());
                for (int i = 0; i < 2; i++) bank.start(builder.get(), queueIn(bank, "same"), meant(), idle("own"));
                copy.start(builder.get(), queueIn(copy, "same"), meant());
                var broker = Map.of(EnvironmentVariables.BROKER_URI, node.uri().toString());

                for (var schemas : List.of(List.of(bank.name), List.of(copy.name), List.of(bank.name, copy.name)))
                    await().pollInterval(Duration.ofSeconds(1))
                            .untilAsserted(() -> assertThat(
                                            doctor(schemas, broker, HttpEndpoint.parse("http://127.0.0.1:" + port)))
                                    .singleElement()
                                    .asString()
                                    .contains(bank.queue("same"), "/" + bank.name, "/" + copy.name));
            }
        }
    }

    abstract static class Cases {
        @RegisterExtension
        final Bank bank;

        @RegisterExtension
        final Bank copy;

        Cases(Transport transport) {
            this.bank = new Bank(transport);
            this.copy = new Bank(transport);
        }

        Subscription queueIn(Bank store, String suffix) {
            return store.booking(Subscription.of(bank.queue(suffix)), Paid.class, Refunded.class);
        }

        Subscription idle(String suffix) {
            return Subscription.of(bank.queue(suffix)).on(Paid.class, (message, tx) -> {});
        }

        Subscription meant() {
            return idle("meant").shared();
        }

        void shareAndPart(Supplier<Tidings.Builder> ofCopy) throws Exception {
            Subscription[] ofBank = {queueIn(bank, "same"), meant(), idle("all").broadcast(), idle("own")};
            var first = bank.start(ofBank);
            var sibling = bank.start(ofBank);
            var stranger = copy.start(
                    ofCopy.get(), queueIn(copy, "same"), meant(), idle("all").broadcast());

            awaitNamed(first, copy);
            awaitNamed(stranger, bank);
            await().untilAsserted(() -> assertThat(doctor(List.of(bank.name, copy.name), Map.of(), null))
                    .hasSize(2)
                    .allMatch(each -> each.remedy().contains("queues forget " + bank.queue("same"))));

            var gate = new CountDownLatch(1);
            bank.beforeBooking = (number, tx) -> gate.await();
            stranger.close();
            sibling.close();
            bank.publish(20);
            new Leftovers(
                            new Service(copy.name, copy.pool, copy.name),
                            QueueAccess.of(new EnvironmentVariables(Map.of())))
                    .forget(bank.queue("same"), "ada", "shared");
            var renamed = copy.start(ofCopy.get(), queueIn(copy, "other"), meant());
            bank.publish(10);
            gate.countDown();

            bank.awaitEachOnce();
            await().untilAsserted(() -> assertThat(copy.bookings()).hasSize(10).doesNotHaveDuplicates());
            await().untilAsserted(() -> assertThat(first.troubles()).isEmpty());
            await().untilAsserted(() -> assertThat(renamed.troubles()).isEmpty());
        }

        void awaitNamed(Tidings instance, Bank other) {
            await().atMost(Patience.OF_CONTRACTS)
                    .untilAsserted(() -> assertThat(instance.troubles())
                            .filteredOn(each -> each.code().equals(CODE))
                            .singleElement()
                            .returns(bank.queue("same"), Trouble::name)
                            .extracting(Trouble::reason)
                            .asString()
                            .matches("is also read by urn:test:bank with the store [\\w.]+:\\d+/\\w+/" + other.name));
        }

        List<Finding> doctor(List<String> schemas, Map<String, String> broker, @Nullable HttpEndpoint management) {
            var variables = new HashMap<>(broker);
            variables.put(EnvironmentVariables.DATABASE_URL, bank.pool.getJdbcUrl());
            variables.put("TIDINGS_DATABASE_USER", bank.pool.getUsername());
            variables.put("TIDINGS_DATABASE_PASSWORD", bank.pool.getPassword());
            var request =
                    new Doctor.Request(schemas, List.of(), Set.of(), List.of(), management, TroubleKind.LATE_AFTER);
            return new Doctor(new EnvironmentVariables(variables), request, InstantSource.system())
                    .diagnose().findings().stream()
                            .filter(each -> each.code().equals(CODE))
                            .toList();
        }
    }
}
