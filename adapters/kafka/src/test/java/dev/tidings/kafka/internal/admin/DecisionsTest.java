package dev.tidings.kafka.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.OperatedQueue;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The decisions of an operator, and their guards. */
class DecisionsTest {
    private final OperatedQueue it = new OperatedQueue();

    @AfterEach
    void close() {
        it.close();
    }

    @Test
    void added_partitions_reorder_nothing_and_are_used_only_after_a_person_accepts_them() {
        it.publish("a1", "b1", "c1", "d1");
        Calls.answer(it.admin
                .createPartitions(Map.of(it.topic, NewPartitions.increaseTo(4)))
                .all());
        it.awaitTroubles(
                TroubleKind.PARTITIONS_CHANGED.at(it.topic, 1, "it has 4 partitions, but Tidings publishes to 1"));
        it.restart();
        it.publish("a2", "b2", "c2", "d2");
        assertThat(recordsInFirstPartition()).isEqualTo(8);

        assertRefused(it.operator.acceptPartitions(it.topic), "Records are unread: 8 in " + it.queue);
        it.drain();
        assertThat(it.operator.acceptPartitions(it.topic).isDone()).isTrue();
        it.awaitTroubles();
        it.publish("a3", "b3", "c3", "d3");
        it.drain();

        assertThat(recordsInFirstPartition()).isLessThan(12);
        for (var subject : List.of("a", "b", "c", "d"))
            assertThat(it.received)
                    .filteredOn(text -> text.startsWith(subject))
                    .containsExactly(subject + 1, subject + 2, subject + 3);
        assertRefused(it.operator.acceptPartitions(it.topic), "has not changed");
    }

    @Test
    void a_binding_is_removed_only_without_unread_records_and_the_others_stay() {
        var cast = new Topology.Binding(it.topic, "cast", it.queue);
        BrokerSteps.declared(it.broker, it.topology.bind(it.topic, "cast", it.queue));
        it.restart();
        it.publishTo(it.topic, "cast", "a");
        it.publish("b");

        assertRefused(it.operator.unbind(cast, false), "Records are unread: 2");
        assertThat(it.operator.unbind(cast, true).isDone()).isTrue();
        assertRefused(it.operator.unbind(cast, true), "no such binding");
        it.restart();
        it.drain();

        assertThat(it.received).containsExactly("b");
    }

    @Test
    void a_topic_that_is_bound_again_is_read_from_its_end() {
        it.drain();
        it.publish("a");
        it.broker.close();

        it.operator.unbind(new Topology.Binding(it.topic, "rung", it.queue), true);
        it.restart();
        it.publish("b");
        it.drain();

        assertThat(it.received).containsExactly("b");
    }

    @Test
    void a_queue_is_removed_only_without_members_and_a_later_one_of_its_name_begins_empty() {
        it.consume();
        it.publishTo("", it.queue, "a");
        it.awaitDepth(0, 1);
        assertRefused(it.operator.removeQueue(it.queue, true), "has consumers");
        it.restart();
        it.awaitDepth(0, 0);
        it.publish("b");
        it.publishTo("", it.queue, "c");
        it.publishTo("", it.queue + ".dlq", "d");
        it.broker.close();
        assertRefused(it.operator.removeQueue(it.queue, false), "2 in " + it.queue + ", 1 in " + it.queue + ".dlq");

        assertThat(it.operator.removeQueue(it.queue, true).isDone()).isTrue();
        assertThat(it.operator.readAll().queues()).isEmpty();

        it.restart();
        it.drain();
        assertThat(it.received).containsExactly("a");
        it.awaitTroubles();
    }

    private long recordsInFirstPartition() {
        var first = new TopicPartition(it.topic, 0);
        return Calls.answer(
                        it.admin.listOffsets(Map.of(first, OffsetSpec.latest())).partitionResult(first))
                .offset();
    }

    private static void assertRefused(KafkaOperations.Outcome outcome, String why) {
        assertThat(outcome.text()).contains(why);
        assertThat(outcome.isDone()).isFalse();
    }
}
