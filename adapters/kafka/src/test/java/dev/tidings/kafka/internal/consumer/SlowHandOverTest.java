package dev.tidings.kafka.internal.consumer;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.kafka.SharedKafka;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance joins an ordered queue while a slow handler runs in each partition of the first instance. */
@Tag("faults")
class SlowHandOverTest {
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 300;

    private final Names names = Names.fresh();
    private final List<Broker> instances = new ArrayList<>();
    private final KafkaProducer<byte[], byte[]> producer = SharedKafka.producer(Map.of());
    private final Map<Integer, Delivery> running = new ConcurrentHashMap<>();
    private final List<List<Integer>> handled = Stream.<List<Integer>>generate(CopyOnWriteArrayList::new)
            .limit(PARTITIONS)
            .toList();

    @AfterEach
    void close() {
        instances.forEach(Broker::close);
        producer.close();
    }

    @Test
    void the_partitions_that_stay_keep_flowing_and_those_that_move_keep_their_order() {
        handOver("classic", 1);
    }

    @Tag("release-large")
    @ParameterizedTest
    @CsvSource({"classic, 2", "consumer, 1", "consumer, 2"})
    void this_holds_for_more_instances_and_both_protocols(String protocol, int before) {
        handOver(protocol, before);
    }

    private void handOver(String protocol, int before) {
        try (var owner = started(new SharedKafka(builder -> builder))) { // the queue gets no topic of its own
            declared(owner, Topology.empty().exchange(names.exchange()));
        }
        for (int i = 0; i < before; i++) start(protocol);
        awaitEqualShares();
        write(0, 1);
        eventually().until(() -> running.size() == PARTITIONS / before);
        start(protocol);
        eventually().until(() -> !running.values().stream().allMatch(Delivery::open));
        var moving = running.keySet().stream()
                .filter(each -> !requireNonNull(running.get(each)).open())
                .toList();
        write(1, RECORDS);

        int staying = PARTITIONS - PARTITIONS / instances.size();
        eventually()
                .untilAsserted(() -> assertThat(handled)
                        .map(List::size)
                        .filteredOn(size -> size == RECORDS)
                        .hasSizeGreaterThanOrEqualTo(staying));
        assertThat(moving).map(handled::get).containsOnly(List.of(0));

        running.values().forEach(Delivery::ack);
        awaitEqualShares();
        write(RECORDS, RECORDS + 1);
        eventually().until(() -> handled.stream().allMatch(each -> each.contains(RECORDS)));
        assertThat(handled)
                .containsOnly(IntStream.rangeClosed(0, RECORDS).boxed().toList());
    }

    private void start(String protocol) {
        boolean isSlow = instances.isEmpty();
        var broker = started(
                new SharedKafka(builder -> builder.createTopics(false).consumer(Map.of("group.protocol", protocol))));
        instances.add(broker);
        declared(broker, names.topology().orderedQueue(names.queue()));
        broker.consume(names.queue(), 16, delivery -> {
            int record = Integer.parseInt(new String(delivery.message().body(), UTF_8));
            handled.get(record % PARTITIONS).add(record / PARTITIONS);
            if (isSlow && record < PARTITIONS) running.put(record, delivery);
            else delivery.ack();
        });
    }

    private void awaitEqualShares() {
        try (var admin = SharedKafka.admin()) {
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(Calls.answer(admin.describeConsumerGroups(List.of(names.queue()))
                                            .all())
                                    .values())
                            .flatMap(ConsumerGroupDescription::members)
                            .hasSize(instances.size())
                            .allMatch(member ->
                                    member.assignment().topicPartitions().size() == PARTITIONS / instances.size()));
        }
    }

    private void write(int from, int to) {
        IntStream.range(from * PARTITIONS, to * PARTITIONS)
                .mapToObj(record -> producer.send(new ProducerRecord<>(
                        names.exchange(),
                        record % PARTITIONS,
                        null,
                        Integer.toString(record).getBytes(UTF_8))))
                .toList()
                .forEach(Calls::answer);
    }
}
