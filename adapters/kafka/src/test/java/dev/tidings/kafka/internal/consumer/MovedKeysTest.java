package dev.tidings.kafka.internal.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.broker.HostedService;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.Logged;
import dev.tidings.kafka.SharedKafka;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic that other programs write too grows from two partitions to three, so keys also move between the old ones. */
@Tag("faults")
class MovedKeysTest {
    private static final List<String> KEYS = List.of("abcdefghijklmnopqrst".split("", 20));

    private final String topic = "t" + UUID.randomUUID();
    private final String queue = topic + "-reader";
    private final Admin admin = SharedKafka.admin();
    private final List<Broker> brokers = new ArrayList<>();
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @BeforeEach
    void createTopic() {
        Calls.answer(
                admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all());
        awaitSize(2);
    }

    @AfterEach
    void close() {
        brokers.forEach(Broker::close);
        admin.close();
    }

    @Test
    void tidings_follows_the_growth_of_a_topic_that_had_records_and_keeps_the_order() {
        sendForeign(0, 1);
        publish(start(), 1, 5);
        growTo(3);
        publish(start(), 5, 6);
        sendForeign(6, 7);

        assertSamePartitions(5, 6);
        assertThat(Logged.during(() -> assertHandledInOrder(7))).doesNotContain("publishers disagree");
    }

    @Test
    @Tag("release-large")
    void tidings_follows_after_a_subscriber_has_met_another_program() {
        start();
        sendForeign(0, 1);
        assertHandledInOrder(1);
        BrokerSteps.declared(brokers.getLast(), Topology.empty()); // waits for a pass of the supervisor
        growTo(3);
        publish(start(), 1, 2);
        sendForeign(2, 3);

        assertSamePartitions(1, 2);
    }

    @Test
    @Tag("release-large")
    void tidings_follows_when_an_added_partition_has_a_record() {
        start();
        growTo(3);
        sendForeign(0, 1);
        publish(start(), 1, 2);

        assertSamePartitions(0, 1);
    }

    @Test
    void the_backlog_of_another_program_stays_in_order_on_two_instances() {
        start().close();
        sendForeign(0, 50);
        growTo(3);
        sendForeign(50, 55);

        consume(start());
        assertHandledInOrder(55);
    }

    /** The clients on librdkafka have another hash. */
    @Test
    void a_record_in_an_added_partition_waits_whichever_hash_has_placed_it() {
        start().close();
        sendForeign(0, 20);
        growTo(20);
        try (var producer = SharedKafka.producer(Map.of())) {
            for (var key : KEYS)
                Calls.answer(producer.send(new ProducerRecord<>(
                        topic, 2 + key.hashCode() % 18, key.getBytes(UTF_8), (key + 20).getBytes(UTF_8))));
        }

        assertHandledInOrder(21);
    }

    @Test
    void instances_that_notice_a_growth_one_after_the_other_keep_the_order() {
        sendForeign(0, 1);
        var first = start();
        var second = start();
        publish(second, 1, 2);
        var stall = stallSupervisor(second);
        try {
            growTo(3);
            BrokerSteps.declared(first, Topology.empty());
            for (int round = 2; round < 6; round++) publish(round % 2 == 0 ? first : second, round, round + 1);
        } finally {
            stall.release();
        }

        assertHandledInOrder(6);
    }

    /** The consumers hold moved keys only for the records that were there at the move. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_send_that_stalls_while_keys_move_is_not_confirmed(boolean supervisorStalls) {
        sendForeign(0, 1);
        var first = start();
        var second = start(SharedKafka.builder().producer(Map.of("interceptor.classes", Stall.class.getName())));
        var message = BrokerSteps.message(topic, "rung", Stall.BODY);
        var verdict = CompletableFuture.supplyAsync(
                        () -> second.publish(message, "a", false), Thread::startVirtualThread)
                .thenCompose(stage -> stage);
        await().until(Stall.END::hasQueuedThreads);
        var supervisor = supervisorStalls ? stallSupervisor(second) : new Semaphore(0);
        try {
            growTo(3);
            BrokerSteps.declared(first, Topology.empty());
            publish(first, 1, 2);
            Stall.END.release();

            assertThat(verdict.join()).isInstanceOf(PublishOutcome.Unknown.class);
        } finally {
            supervisor.release();
        }
        publish(second, 2, 3);
    }

    /** Holds a record after Tidings has chosen its partition. */
    public static final class Stall implements ProducerInterceptor<byte[], byte[]> {
        static final String BODY = "stalled";
        static final Semaphore END = new Semaphore(0);

        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            if (Arrays.equals(record.value(), BODY.getBytes(UTF_8))) END.acquireUninterruptibly();
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @Test
    void a_backlog_stays_in_order_across_two_growths() {
        sendForeign(0, 1);
        publish(start(), 1, 5);
        growTo(3);
        publish(start(), 5, 10);
        growTo(7);
        publish(start(), 10, 12);

        assertHandledInOrder(12);
    }

    @Test
    @Tag("release-large")
    void publishers_that_disagree_are_reported() {
        publish(start(), 0, 1);
        brokers.getLast().close();
        growTo(3);
        sendForeign(1, 2);
        try (var producer = SharedKafka.producer(Map.of())) {
            for (var key : List.of("7", "\0\0\0\7", "a"))
                for (int partition = 0; partition < 3; partition++)
                    Calls.answer(
                            producer.send(new ProducerRecord<>(topic, partition, key.getBytes(UTF_8), new byte[1])));
        }

        assertThat(Logged.during(() -> {
                    consume(start());
                    await().until(() -> handled.size() >= 2 * KEYS.size() + 9);
                }))
                .contains("keys move", "Some keys are numbers", "default partitioner", "former number");
    }

    @Test
    @Tag("release-large")
    void a_running_publisher_without_the_shared_topic_follows() {
        var broker = SharedKafka.builder().prefix(topic).createTopics(false).build();
        brokers.add(broker);
        broker.admin().host().serve(new HostedService(null, Set.of(), Set.of(), Set.of(), true));
        broker.start();
        BrokerSteps.declared(broker, Topology.empty().exchange(topic));
        growTo(3);
        BrokerSteps.declared(broker, Topology.empty());
        publish(broker, 0, 1);
        sendForeign(1, 2);

        assertSamePartitions(0, 1);
    }

    private Broker start() {
        return start(SharedKafka.builder());
    }

    private Broker start(KafkaBroker.Builder builder) {
        var broker = builder.consumer(Map.of("auto.offset.reset", "earliest")).build();
        brokers.add(broker);
        broker.start();
        BrokerSteps.declared(
                broker, Topology.empty().exchange(topic).orderedQueue(queue).bind(topic, "rung", queue));
        return broker;
    }

    /** The supervisor's thread answers a declaration. */
    private static Semaphore stallSupervisor(Broker broker) {
        var stall = new Semaphore(0);
        await().until(() -> {
            var caller = Thread.currentThread();
            var isStalled = new CompletableFuture<Boolean>();
            broker.declare(Topology.empty()).thenRun(() -> {
                isStalled.complete(!caller.equals(Thread.currentThread()));
                if (isStalled.join()) stall.acquireUninterruptibly();
            });
            return isStalled.join();
        });
        return stall;
    }

    private void growTo(int size) {
        Calls.answer(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(size)))
                .all());
        awaitSize(size);
    }

    private void awaitSize(int size) {
        var last = Map.of(new TopicPartition(topic, size - 1), OffsetSpec.latest());
        await().ignoreExceptions()
                .untilAsserted(() -> Calls.answer(admin.listOffsets(last).all()));
    }

    private void publish(Broker broker, int fromRound, int toRound) {
        for (int round = fromRound; round < toRound; round++)
            for (var key : KEYS)
                assertThat(broker.publish(BrokerSteps.message(topic, "rung", key + round), key, false)
                                .toCompletableFuture()
                                .join())
                        .isInstanceOf(PublishOutcome.Confirmed.class);
    }

    private void sendForeign(int fromRound, int toRound) {
        try (var producer = SharedKafka.producer(Map.of())) {
            for (int round = fromRound; round < toRound; round++)
                for (var key : KEYS) {
                    var unused = producer.send(
                            new ProducerRecord<>(topic, key.getBytes(UTF_8), (key + round).getBytes(UTF_8)));
                }
        }
    }

    private void assertSamePartitions(int round, int lastRound) {
        var partitions = new HashMap<String, Integer>();
        for (var record : SharedKafka.records(topic, KEYS.size() * (lastRound + 1)))
            partitions.put(new String(record.value(), UTF_8), record.partition());
        assertThat(KEYS)
                .filteredOn(key -> !Objects.equals(partitions.get(key + round), partitions.get(key + lastRound)))
                .isEmpty();
    }

    private void consume(Broker broker) {
        broker.consume(queue, 1, delivery -> {
            handled.add(new String(delivery.message().body(), UTF_8));
            delivery.ack();
        });
    }

    private void assertHandledInOrder(int rounds) {
        consume(start());
        await().until(() -> Set.copyOf(handled).size() == rounds * KEYS.size());
        assertThat(KEYS)
                .filteredOn(key -> !handled.stream()
                        .filter(text -> text.startsWith(key))
                        .distinct()
                        .toList()
                        .equals(IntStream.range(0, rounds)
                                .mapToObj(round -> key + round)
                                .toList()))
                .as("keys out of order")
                .isEmpty();
    }
}
