package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.BatchHandler;
import dev.tidings.EventClass;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice of errors and of the manual, in a service with handled and waiting messages. */
class AdviceTest {

    public record Audited(String account, int number) {}

    public record Checked(String account, int number) {}

    abstract static class Past {

        @RegisterExtension
        final Bank bank;

        final Subscription old;
        final String line;

        Past(Transport transport) {
            bank = new Bank(transport);
            old = bank.on("a", Paid.class, Refunded.class);
            line = ".formerly(\"" + bank.queue("a") + "\")";
        }

        /** Leaves 20 handled events and 40 waiting ones. */
        void leaveBacklog(Subscription... version) {
            var instance = bank.start(version);
            bank.publish(20);
            bank.awaitEachOnce();
            instance.close();
            bank.publish(40);
        }

        void awaitOldAndNewOnce() {
            bank.awaitMoved();
            bank.publishCopies();
            bank.publish(10);
            bank.awaitEachOnce();
        }
    }

    @Nested
    @Tag("release-large")
    class OnPostgres extends Past {

        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        void the_snippet_of_the_manual_continues_the_queue() {
            leaveBacklog(bank.booking(Subscription.of("payments"), Paid.class), bank.on("a", Refunded.class));
            // snippet: formerly
            var subscription = Subscription.of("billing").formerly("payments");
            // end

            bank.start(bank.booking(subscription, Paid.class), bank.on("a", Refunded.class));

            awaitOldAndNewOnce();
        }

        @Test
        void a_handler_that_now_takes_lists_gets_a_queue_of_its_own() {
            leaveBacklog(old);
            BatchHandler<Refunded> lists = (messages, tx) -> {
                for (var each : messages) bank.book(each, tx);
            };
            assertThatThrownBy(() -> bank.start(bank.on("a", Paid.class).onBatch(Refunded.class, lists)))
                    .hasMessageContaining(line);

            bank.start(
                    bank.on("a", Paid.class),
                    bank.on("b").onBatch(Refunded.class, lists).formerly(bank.queue("a")));

            awaitOldAndNewOnce();
        }

        @Test
        void a_second_handler_and_a_broadcast_get_new_names_and_the_first_handler_keeps_its_backlog() {
            leaveBacklog(old);
            var heard = new CopyOnWriteArrayList<Integer>();
            MessageHandler<Paid> newer =
                    (message, tx) -> heard.add(message.data().number());

            bank.start(
                    old,
                    bank.on("b").on(Paid.class, newer),
                    bank.on("c").broadcast().on(Paid.class, newer));
            bank.publish(1);

            bank.awaitEachOnce();
            await().untilAsserted(() -> assertThat(heard).containsExactly(60, 60));
        }

        @Test
        void dead_letters_are_published_again_with_their_ids_and_their_queue_is_dropped() {
            leaveBacklog(old);

            bank.publishCopies();
            bank.execute("select tidings_broker.drop_queue('" + bank.queue("a") + ".dlq')");
            bank.start(old);

            awaitOldAndNewOnce();
        }

        @Test
        void another_service_takes_an_empty_queue_under_its_name() throws Exception {
            leaveBacklog(old);
            runEmpty();

            try (var other = bank.builder()
                    .source("urn:test:branch")
                    .store(PostgresStore.of(bank.pool, bank.name + "_branch").migrate())
                    .subscribe(old)
                    .build()) {
                other.start();
                bank.publish(10);
                bank.awaitEachOnce();
            }
            bank.publish(10);
            var former = bank.start();
            assertThat(Bank.awaitTrouble(former, "queue-left")).contains("queues forget " + bank.queue("a"));

            new Leftovers(
                            new Service(bank.name, bank.pool, bank.name),
                            QueueAccess.of(new EnvironmentVariables(Map.of())))
                    .forget(bank.queue("a"), "ada", "it has moved");

            await().untilAsserted(() -> assertThat(former.troubles()).isEmpty());
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void empty_queues_move_to_another_place_where_subscribers_start_first(boolean toKafka) {
            leaveBacklog(old);
            runEmpty();
            Supplier<Tidings.Builder> there = () -> bank.builder()
                    .broker(
                            toKafka
                                    ? Transport.KAFKA.connect(bank.pool, bank.name)
                                    : PostgresBroker.builder(bank.pool)
                                            .schema(bank.name + "_queues")
                                            .build());

            try (var publisher = there.get().source("urn:test:till").build()) {
                publisher.start();
                publisher.publisher().publish(new Paid("ada", -1)); // the loss that the manual warns of
                bank.start(there.get(), old);
                publisher.publisher().publish(new Paid("ada", 60));
            }

            await().untilAsserted(() -> assertThat(bank.bookings()).containsExactlyInAnyOrderElementsOf(upTo(61)));
        }

        private void runEmpty() {
            var instance = bank.start(old);
            bank.awaitEachOnce();
            instance.close();
        }
    }

    @Nested
    @Tag("rabbitmq")
    @Tag("release-large")
    class OnRabbit extends Past {

        OnRabbit() {
            super(Transport.RABBITMQ);
        }

        @Test
        @Tag("release-large")
        void a_policy_that_drops_messages_is_removed() {
            RabbitNode.shared()
                    .ctl("set_policy", "--apply-to", "queues", bank.name, "^" + bank.name, "{\"delivery-limit\":3}");
            leaveBacklog(old);

            RabbitNode.shared().ctl("clear_policy", bank.name);
            bank.start(old);

            awaitOldAndNewOnce();
        }
    }

    @Nested
    class OnKafka extends Past {

        OnKafka() {
            super(Transport.KAFKA);
        }

        @Test
        @Tag("faults")
        void dead_letters_that_were_read_are_deleted_and_a_later_one_stays() throws Exception {
            leaveBacklog(old);
            var letters = bank.queue("a") + ".dlq";
            try (var broker = Transport.KAFKA.connect(bank.pool, bank.name);
                    var admin = Admin.create(Map.of("bootstrap.servers", SharedKafka.servers()))) {
                broker.start();
                BrokerSteps.declared(broker, Topology.empty());
                for (var text : List.of("read", "later"))
                    broker.publish(BrokerSteps.message("", letters, text), null, true)
                            .toCompletableFuture()
                            .join();

                // kafka-delete-records.sh makes this call.
                admin.deleteRecords(Map.of(
                                new TopicPartition("tidings.queue." + letters, 0), RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get();
            }
            var instance = bank.start(old);

            awaitOldAndNewOnce();
            await().untilAsserted(() -> assertThat(instance.troubles())
                    .map(each -> each.code() + " " + each.count())
                    .containsExactly("broker-dead-letters 1"));
        }

        @Test
        @Tag("faults")
        void a_subscription_to_two_topics_is_split() {
            split("latest");
        }

        @Test
        @Tag("faults")
        void a_split_repeats_nothing_with_earliest() {
            split("earliest");
        }

        @Test
        @Tag("faults")
        void an_event_moves_to_another_topic_over_a_backlog_and_keeps_its_order() {
            var audits = new CopyOnWriteArrayList<Integer>();
            var former = bank.on("audits")
                    .ordered()
                    .on(
                            Audited.class,
                            (message, tx) -> audits.add(message.data().number()));
            var moved = bank.on("checks")
                    .ordered()
                    .on(
                            Checked.class,
                            (message, tx) -> audits.add(message.data().number()));
            Supplier<Tidings.Builder> both = () -> builder("latest")
                    .event(EventClass.of(Checked.class, "bank.checked")
                            .exchange(bank.name + ".checks")
                            .subject(Checked::account));
            try (var first = bank.start(builder("latest"), former)) {
                first.stopConsuming();
                for (int i = 0; i < 100; i++) first.publisher().publish(new Audited("account-" + i % 10, i));
            }

            bank.store.parts().pauses().pause(bank.queue("checks"), "waits for the old topic");
            bank.store.parts().pauses().pause(bank.queue("audits"), "keeps the backlog for this test");
            var second = bank.start(both.get(), former, moved);
            for (int i = 100; i < 200; i++) second.publisher().publish(new Checked("account-" + i % 10, i));
            bank.store.parts().pauses().resume(bank.queue("audits"));
            await().until(() -> audits.size() >= 100 && bank.count("unhandled") == 0);
            bank.store.parts().pauses().resume(bank.queue("checks"));

            await().untilAsserted(() -> assertThat(audits).containsExactlyInAnyOrderElementsOf(upTo(200)));
            assertThat(audits.stream()
                            .collect(Collectors.groupingBy(number -> number % 10))
                            .values())
                    .allSatisfy(line -> assertThat(line).isSorted());
        }

        private void split(String reset) {
            var audits = new CopyOnWriteArrayList<Integer>();
            MessageHandler<Audited> audit =
                    (message, tx) -> audits.add(message.data().number());
            var both = old.on(Audited.class, audit).concurrency(1);
            try (var first = bank.start(builder(reset), both)) {
                for (int i = 0; i < 60; i++) first.publisher().publish(new Audited("ada", i));
                await().until(() -> audits.size() == 60);
                first.stopConsuming();
                for (int i = 60; i < 100; i++) first.publisher().publish(new Audited("ada", i));
                bank.publish(10);
            }

            bank.start(
                    builder(reset),
                    old.ordered(),
                    bank.on("b").on(Audited.class, audit).ordered().formerly(bank.queue("a")));

            await().untilAsserted(() -> assertThat(audits).isEqualTo(upTo(100)));
            bank.awaitEachOnceInOrder(5);
        }

        @Test
        @Tag("release-large")
        void earliest_gives_the_past_only_to_a_new_subscription() {
            leaveBacklog(old.atLeastOnce());
            var heard = new CopyOnWriteArrayList<Paid>();

            bank.start(
                    builder("earliest"),
                    old.atLeastOnce(),
                    bank.on("b").on(Paid.class, (message, tx) -> heard.add(message.data())));

            await().until(() -> heard.size() == 30);
            bank.awaitEachOnce();
        }

        private Tidings.Builder builder(String reset) {
            return bank.builder()
                    .broker(KafkaBroker.builder(SharedKafka.servers(), bank.name)
                            .consumer(Map.of("auto.offset.reset", reset))
                            .build())
                    .event(EventClass.of(Audited.class, "bank.audited")
                            .exchange(bank.name + ".audits")
                            .subject(Audited::account));
        }
    }

    private static List<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed().toList();
    }
}
