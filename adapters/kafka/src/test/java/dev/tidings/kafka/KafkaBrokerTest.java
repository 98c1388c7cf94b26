package dev.tidings.kafka;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.BrokerRefusalException;
import dev.tidings.MessageProperties;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules that only Kafka needs. */
class KafkaBrokerTest {
    private final Names names = Names.fresh();
    private final TopicPartition partition = new TopicPartition(names.exchange(), 0);
    private final Received received = Received.unsettled();

    @Test
    void aborted_records_never_arrive_and_their_offsets_leave_no_lag() {
        try (var broker = broker(builder -> builder);
                var other = SharedKafka.producer(Map.of("transactional.id", names.queue()))) {
            declared(broker, names.topology());
            consume(broker);
            other.initTransactions();
            for (var text : List.of("aborted", "committed", "aborted")) {
                other.beginTransaction();
                write(other, text);
                if (text.equals("committed")) other.commitTransaction();
                else other.abortTransaction();
            }

            eventually().until(() -> received.texts().contains("committed"));
            eventually().until(() -> broker.depths(List.of(names.queue())).containsValue(new QueueDepth(0, 1)));
            assertThat(received.texts()).containsExactly("committed");
        }
    }

    @ParameterizedTest
    @CsvSource({"latest, new", "earliest, old new"})
    void a_queue_begins_at_its_declaration_unless_it_asks_for_the_past(String reset, String expected) {
        try (var broker = broker(builder -> builder.consumer(Map.of("auto.offset.reset", reset)));
                var other = SharedKafka.producer(Map.of())) {
            declared(broker, Topology.empty().exchange(names.exchange()));
            write(other, "old");
            declared(broker, names.topology());
            write(other, "new");

            consume(broker);

            eventually().until(() -> received.texts().contains("new"));
            assertThat(String.join(" ", received.texts())).isEqualTo(expected);
        }
    }

    @Test
    void a_queue_gets_the_records_that_are_written_while_its_client_connects() {
        try (var slow = SharedKafka.builder().build();
                var other = SharedKafka.producer(Map.of())) {
            slow.declare(names.topology());
            write(other, "creates the topic");
            write(other, "meanwhile");

            slow.start();
            consume(slow);

            eventually().until(() -> received.texts().contains("meanwhile"));
        }
    }

    @Test
    void the_mark_is_committed_before_a_record_is_delivered() {
        var marks = new CopyOnWriteArrayList<Long>();
        try (var broker = broker(builder -> builder);
                var cluster = SharedKafka.builder().cluster()) {
            declared(broker, names.topology());
            for (int i = 0; i < 20; i++) publish(broker, names.message("m" + i));
            var topic = requireNonNull(cluster.topics().find(names.exchange()));

            broker.consume(names.queue(), 1, delivery -> {
                var checkpoint = Checkpoint.of(cluster.committed(names.queue()).get(partition), topic);
                marks.add(checkpoint == null ? 0 : checkpoint.mark());
                delivery.ack();
            });

            eventually().until(() -> marks.size() == 20);
            assertThat(IntStream.range(0, 20)).allMatch(offset -> offset < marks.get(offset));
        }
    }

    @Test
    void a_record_that_is_too_large_for_its_topic_is_refused_alone() {
        try (var broker = broker(builder -> builder);
                var admin = SharedKafka.admin()) {
            Calls.answer(admin.createTopics(List.of(new NewTopic(names.exchange(), 1, (short) 1)))
                    .all());
            declared(broker, names.topology());

            for (int size : new int[] {2 << 20, 5 << 20})
                assertThat(publish(
                                broker,
                                new OutgoingMessage(
                                        names.exchange(), names.key(), MessageProperties.none(), new byte[size])))
                        .isInstanceOf(PublishOutcome.Refused.class);
            assertThat(publish(broker, names.message("small"))).isInstanceOf(PublishOutcome.Confirmed.class);
        }
    }

    @Test
    void without_creating_topics_the_start_lists_all_missing_ones_and_recovers_when_they_exist() {
        var prefix = "own." + names.queue();
        try (var broker =
                        SharedKafka.builder().prefix(prefix).createTopics(false).build();
                var admin = SharedKafka.admin()) {
            broker.start();
            assertThatThrownBy(broker.declare(names.topology()).toCompletableFuture()::join)
                    .cause()
                    .isInstanceOf(BrokerRefusalException.class)
                    .hasMessageContainingAll(
                            "Provide the topic " + names.exchange(), prefix + ".bindings", "cleanup.policy=compact");

            Calls.answer(admin.createTopics(List.of(
                            new NewTopic(names.exchange(), 1, (short) 1),
                            new NewTopic(prefix + ".bindings", 1, (short) 1)
                                    .configs(Map.of("cleanup.policy", "compact"))))
                    .all());
            consume(broker);

            eventually().until(() -> publish(broker, names.message("now")) instanceof PublishOutcome.Confirmed);
            eventually()
                    .until(() -> received.texts().contains("now")
                            && broker.conditions().isEmpty());
        }
    }

    @Test
    void a_topic_for_bindings_with_the_defaults_of_the_server_becomes_compacted() {
        var prefix = "own." + names.queue();
        try (var cluster = SharedKafka.builder().cluster()) {
            Calls.answer(cluster.admin()
                    .createTopics(List.of(new NewTopic(prefix + ".bindings", 1, (short) 1)))
                    .all());

            try (var broker = broker(builder -> builder.prefix(prefix))) {
                declared(broker, names.topology());
            }

            eventually()
                    .until(() -> "compact".equals(cluster.topics().setting(prefix + ".bindings", "cleanup.policy")));
        }
    }

    @Test
    void a_topic_for_bindings_that_would_expire_fails_the_start() {
        var prefix = "own." + names.queue();
        try (var broker =
                        SharedKafka.builder().prefix(prefix).createTopics(false).build();
                var admin = SharedKafka.admin()) {
            Calls.answer(admin.createTopics(List.of(new NewTopic(prefix + ".bindings", 1, (short) 1)))
                    .all());
            broker.start();

            assertThatThrownBy(broker.declare(names.topology()).toCompletableFuture()::join)
                    .hasMessageContaining("needs cleanup.policy=compact");
        }
    }

    @Test
    @Tag("faults")
    void running_instances_restore_the_deleted_bindings_of_stopped_services() {
        var prefix = "own." + names.queue();
        try (var stopped = broker(builder -> builder.prefix(prefix))) {
            declared(stopped, names.topology());
        }
        try (var running = broker(builder -> builder.prefix(prefix));
                var admin = SharedKafka.admin()) {
            Calls.answer(admin.deleteTopics(List.of(prefix + ".bindings")).all());
            declared(running, Topology.empty());

            try (var later = broker(builder -> builder.prefix(prefix))) {
                eventually().until(() -> publish(later, names.message("routed")) instanceof PublishOutcome.Confirmed);
            }
        }
    }

    @Test
    void a_poll_unpacks_only_a_part_of_a_compressed_fetch() {
        try (var cluster = SharedKafka.builder().cluster();
                var other = SharedKafka.producer(Map.of("compression.type", "gzip", "linger.ms", 100));
                var reader = cluster.settings().newReader("test", Map.of())) {
            IntStream.range(0, 2_000)
                    .mapToObj(i -> other.send(new ProducerRecord<>(names.exchange(), new byte[100])))
                    .toList()
                    .forEach(Calls::answer);
            reader.assign(List.of(partition));
            reader.seek(partition, 0);

            assertThat(reader.poll(Patience.OF_CONTRACTS).count()).isBetween(1, 500);
        }
    }

    private static Broker broker(UnaryOperator<KafkaBroker.Builder> settings) {
        return started(new SharedKafka(builder -> settings.apply(builder.partitions(1))));
    }

    private void consume(Broker broker) {
        broker.consume(names.queue(), 10, received.andThen(Delivery::ack));
    }

    private void write(KafkaProducer<byte[], byte[]> producer, String text) {
        Calls.answer(producer.send(new ProducerRecord<>(names.exchange(), text.getBytes(UTF_8))));
    }

    private static PublishOutcome publish(Broker broker, OutgoingMessage message) {
        return broker.publish(message, null, true).toCompletableFuture().join();
    }
}
