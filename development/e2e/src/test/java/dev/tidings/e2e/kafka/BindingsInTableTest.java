package dev.tidings.e2e.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.kafka.KafkaBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shared topic is missing, so only the service's database has its bindings. */
@Tag("faults")
class BindingsInTableTest {

    private final String servers = SharedKafka.servers();
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", servers));
    private final Ledger ledger = new Ledger(Ledger.BY_NUMBER);
    private final String name = ledger.name;
    private final List<Integer> handled = new CopyOnWriteArrayList<>();

    record Opened(int number) {}

    record Closed(int number) {}

    @BeforeEach
    void createTopic() {
        admin.createTopics(List.of(new NewTopic(name, 2, (short) 1)));
        awaitSize(2);
    }

    @AfterEach
    void close() {
        ledger.close();
        admin.close();
    }

    @Test
    void an_old_instance_skips_no_record_of_a_newly_bound_type() {
        var old = ledger.start(service(false).subscribe(opened()));
        old.publisher().publish(new Opened(100));
        await().until(() -> handled.contains(100));

        var next = ledger.start(service(false)
                .subscribe(opened().on(
                                Closed.class,
                                (message, tx) -> handled.add(message.data().number()))));
        for (int number = 0; number < 20; number++) next.publisher().publish(new Closed(number));
        old.close();

        await().untilAsserted(() -> assertThat(handled).hasSize(21));
    }

    @Test
    void a_database_that_returns_without_a_binding_costs_no_record() {
        var publisher = ledger.start(service(false)).publisher();
        ledger.start(service(false).subscribe(opened()));
        publisher.publish(new Opened(0));
        await().until(() -> handled.contains(0));

        ledger.empty("service_broker_note");
        for (int number = 1; number < 20; number++) {
            publisher.publish(new Closed(number));
            publisher.publish(new Opened(number));
        }

        await().untilAsserted(() -> assertThat(handled).hasSize(20));
    }

    @Test
    void a_backlog_stays_in_order_if_only_the_lost_topic_knew_the_former_number_of_partitions() throws Exception {
        ledger.start(service(true).subscribe(opened())).close();
        admin.createPartitions(Map.of(name, NewPartitions.increaseTo(5)));
        awaitSize(5);
        try (var before = ledger.start(service(true))) {
            for (int number = 0; number < 200; number++) before.publisher().publish(new Opened(number));
        }
        admin.deleteTopics(List.of(name + ".bindings")).all().get();
        await().until(() -> !admin.listTopics().names().get().contains(name + ".bindings"));
        var after = ledger.start(service(false));
        for (int number = 200; number < 210; number++) after.publisher().publish(new Opened(number));

        ledger.start(service(false).subscribe(opened()));

        await().untilAsserted(() -> assertThat(handled).hasSize(210));
        assertThat(handled.stream()
                        .collect(Collectors.groupingBy(number -> number % 10))
                        .values())
                .allSatisfy(ofKey -> assertThat(ofKey).isSorted());
    }

    private void awaitSize(int size) {
        var last = Map.of(new TopicPartition(name, size - 1), OffsetSpec.latest());
        await().ignoreExceptions()
                .untilAsserted(() -> admin.listOffsets(last).all().get());
    }

    private Subscription opened() {
        return Subscription.of(name)
                .ordered()
                .on(Opened.class, (message, tx) -> handled.add(message.data().number()));
    }

    private Tidings.Builder service(boolean createsTopics) {
        return ledger.builder(KafkaBroker.builder(servers, name).prefix(name).createTopics(createsTopics))
                .event(EventClass.of(Opened.class, "account.opened")
                        .exchange(name)
                        .subject(each -> "k" + each.number() % 10))
                .event(EventClass.of(Closed.class, "account.closed")
                        .exchange(name)
                        .subject(each -> "k" + each.number() % 10));
    }
}
