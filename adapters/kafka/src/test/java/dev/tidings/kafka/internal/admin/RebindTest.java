package dev.tidings.kafka.internal.admin;

import static dev.tidings.fixtures.QueueAdminContract.adminOf;
import static dev.tidings.fixtures.QueueAdminContract.bindingOf;
import static dev.tidings.fixtures.QueueAdminContract.drain;
import static dev.tidings.fixtures.QueueAdminContract.publish;
import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.kafka.SharedKafka;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The offsets of groups whose bindings move. */
@Tag("faults")
class RebindTest {
    private final Names old = Names.fresh();
    private final Names heir = new Names(old.exchange(), old.key(), old.queue() + ".heir");

    @AutoClose
    private final Broker broker = started("latest");

    private final QueueAdmin admin = adminOf(broker);

    private static Broker started(String reset) {
        return BrokerSteps.started(
                new SharedKafka(builder -> builder.partitions(1).consumer(Map.of("auto.offset.reset", reset))));
    }

    @BeforeEach
    void handleOneAndLeaveOne() {
        declared(broker, old.topology());
        publish(broker, old, "handled");
        drain(broker, old, "handled");
        publish(broker, old, "waiting");
    }

    @Test
    void a_group_that_would_begin_with_the_oldest_record_repeats_none() {
        admin.rebind(bindingOf(old), bindingOf(heir));

        try (var next = started("earliest")) {
            declared(next, heir.topology());
            drain(next, heir, "waiting");
        }
    }

    @Test
    void a_group_that_is_ahead_in_the_topic_returns_to_the_waiting_records() {
        var other = new Names(old.exchange(), "other", heir.queue());
        declared(broker, other.topology());
        publish(broker, other, "other");
        drain(broker, other, "other");

        admin.rebind(bindingOf(old), bindingOf(heir));

        drain(broker, heir, "waiting", "other");
    }

    @Test
    void a_move_back_ignores_the_stale_commits_of_the_first_group() {
        admin.rebind(bindingOf(old), bindingOf(heir));
        drain(broker, heir, "waiting");
        publish(broker, old, "later");

        admin.rebind(bindingOf(heir), bindingOf(old));

        drain(broker, old, "later");
    }

    @Test
    void a_group_without_commits_passes_on_the_copies_of_its_offsets() {
        try (var kafka = SharedKafka.admin()) {
            Calls.answer(kafka.deleteConsumerGroups(List.of(old.queue())).all());
        }

        admin.rebind(bindingOf(old), bindingOf(heir));

        drain(broker, heir, "waiting");
    }

    @Test
    void a_group_with_members_is_refused_unless_it_has_the_binding() {
        declared(broker, Topology.empty().queue(heir.queue()));
        broker.consume(heir.queue(), 1, Delivery::ack);
        await().until(() -> new QueueDepth(0, 1).equals(admin.depthOf(heir.queue())));

        assertThatThrownBy(() -> admin.rebind(bindingOf(old), bindingOf(heir)))
                .isInstanceOf(UnavailableException.class);
        drain(broker, old, "waiting");

        declared(broker, heir.topology());
        await().ignoreException(UnavailableException.class)
                .untilAsserted(() -> admin.rebind(bindingOf(old), bindingOf(heir)));
        publish(broker, old, "later");
        assertThat(admin.depthOf(old.queue())).isEqualTo(new QueueDepth(0, 0));
    }

    @Test
    void members_drop_an_unbound_topic_and_begin_anew_at_its_next_binding() {
        declared(broker, heir.topology());
        var received = Received.unsettled();
        broker.consume(old.queue(), 10, received.andThen(Delivery::ack));
        await().until(() -> received.texts().contains("waiting"));

        admin.rebind(bindingOf(old), Set.of());
        await().until(() -> assignedTopics().equals(List.of("tidings.queue." + old.queue())));
        publish(broker, old, "meanwhile");
        declared(broker, old.topology());
        publish(broker, old, "later");

        await().until(() -> received.texts().contains("later"));
        assertThat(received.texts()).containsExactly("waiting", "later");
    }

    private List<String> assignedTopics() {
        try (var kafka = SharedKafka.admin()) {
            return Calls.answer(
                            kafka.describeConsumerGroups(List.of(old.queue())).all())
                    .values()
                    .stream()
                    .flatMap(group -> group.members().stream())
                    .flatMap(member -> member.assignment().topicPartitions().stream())
                    .map(TopicPartition::topic)
                    .toList();
        }
    }
}
