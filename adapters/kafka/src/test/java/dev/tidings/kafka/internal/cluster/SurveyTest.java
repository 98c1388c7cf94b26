package dev.tidings.kafka.internal.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.OperatedQueue;
import dev.tidings.kafka.SharedKafka;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lags, ages, and the troubles that the settings of a topic cause. */
class SurveyTest {
    private final OperatedQueue it = new OperatedQueue();

    @AfterEach
    void close() {
        it.close();
    }

    @Test
    void queues_at_different_offsets_of_one_partition_have_their_own_lags_and_ages() {
        var queues = IntStream.range(0, 6).mapToObj(i -> it.queue + i).toList();
        for (int i = 0; i < 6; i++) {
            BrokerSteps.declared(it.broker, it.topology.queue(queues.get(i)).bind(it.topic, "#", queues.get(i)));
            write(Duration.ofHours(6 - i), 7_000, "none"); // a fetch holds two of them
        }

        var depths = it.broker.depths(queues);
        var ages = it.broker.ages(queues);

        assertThat(queues)
                .map(queue -> requireNonNull(depths.get(queue)).waiting())
                .containsExactly(6L, 5L, 4L, 3L, 2L, 1L);
        assertThat(queues)
                .map(queue -> requireNonNull(ages.get(queue)).toHours())
                .containsExactly(6L, 5L, 4L, 3L, 2L, 1L);
    }

    @Test
    void a_record_that_has_used_half_of_the_retention_time_is_reported_until_it_is_read() {
        write(Duration.ofDays(3), 1, "none");
        it.awaitTroubles();

        it.set("retention.ms", "432000000");
        it.awaitTroubles(near(1, "retention.ms=432000000"));

        it.drain();
        it.awaitTroubles();
    }

    @Test
    void unread_bytes_count_by_their_size_on_disk() {
        it.set("retention.bytes", "100000");
        write(Duration.ZERO, 60_000, "gzip");
        it.awaitTroubles();

        write(Duration.ZERO, 60_000, "none");
        it.awaitTroubles(near(2, "retention.bytes=100000"));
    }

    @Test
    void a_single_node_is_a_trouble_only_if_it_does_not_flush_each_record() {
        it.awaitTroubles();

        it.set("flush.messages", "1000");
        it.awaitTroubles(TroubleKind.REPLICAS_FEW.at(it.topic, 1, "it has one replica, and flush.messages is not 1"));
    }

    @Test
    void an_inspection_changes_nothing() {
        it.publish("a");
        var before = traces();

        assertThat(it.operator.read(List.of(it.queue, it.queue + "-absent")).queues())
                .containsOnlyKeys(it.queue, it.queue + ".dlq");
        try (var other = ((KafkaOperations.Source)
                        SharedKafka.builder().prefix(it.prefix + "-wrong").build())
                .operations()) {
            assertThatThrownBy(other::readAll).hasMessageEndingWith("-wrong.bindings: it does not exist");
        }

        assertThat(traces()).isEqualTo(before);
    }

    private List<Object> traces() {
        var registry = new TopicPartition(it.prefix + ".bindings", 0);
        return List.of(
                Calls.answer(it.admin.listTopics().names()).stream()
                        .filter(name -> name.startsWith(it.prefix))
                        .sorted()
                        .toList(),
                Calls.answer(it.admin
                                .listOffsets(Map.of(registry, OffsetSpec.latest()))
                                .partitionResult(registry))
                        .offset(),
                Calls.answer(it.admin.listConsumerGroupOffsets(it.queue).partitionsToOffsetAndMetadata()));
    }

    private Trouble near(long count, String limit) {
        return TroubleKind.RETENTION_NEAR.at(
                it.queue, count, "unread records of " + it.topic + " have used over half of " + limit);
    }

    private void write(Duration ago, int bytes, String compression) {
        try (var producer = SharedKafka.producer(Map.of("compression.type", compression))) {
            Calls.answer(producer.send(new ProducerRecord<>(
                    it.topic, 0, Instant.now().minus(ago).toEpochMilli(), new byte[1], new byte[bytes])));
        }
    }
}
