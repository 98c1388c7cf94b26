package dev.tidings.torture.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Reads and copies records with Kafka's own clients. */
record KafkaRecords(String servers) {

    private static final String ROUTE = "tidings-route";

    /** Counts equal bodies. A body contains the id of its message. */
    long repeatedIn(String topic) {
        var all = last(topic, Integer.MAX_VALUE);
        return all.size()
                - all.stream()
                        .map(each -> ByteBuffer.wrap(each.value()))
                        .distinct()
                        .count();
    }

    /** Returns all bodies. If a key has moved, those of its former partition come first. */
    List<byte[]> bodiesIn(String topic) {
        var all = last(topic, Integer.MAX_VALUE);
        var newest = new HashMap<List<Object>, Long>();
        for (var each : all) newest.merge(lineOf(each), each.timestamp(), Math::max);
        all.sort(Comparator.comparing(each -> newest.getOrDefault(lineOf(each), 0L)));
        return all.stream().map(ConsumerRecord::value).toList();
    }

    private static List<Object> lineOf(ConsumerRecord<byte[], byte[]> record) {
        return List.of(record.partition(), ByteBuffer.wrap(record.key()));
    }

    /** Copies the last records of the queue's exchange to its own topic, and returns their number. */
    int copy(BoundQueue queue, String ownTopic, int most) throws IOException, InterruptedException {
        var originals = last(queue.exchange(), most).stream().limit(most).toList();
        try (var producer = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var each : originals) {
                var headers = each.headers().remove(ROUTE).add(ROUTE, (ownTopic + " " + queue.queue()).getBytes(UTF_8));
                producer.send(new ProducerRecord<>(ownTopic, 0, each.key(), each.value(), headers))
                        .get();
            }
            return originals.size();
        } catch (ExecutionException e) {
            throw new IOException("cannot copy records to " + ownTopic, e);
        }
    }

    /** Reads about this many records, from the ends of all partitions. */
    private List<ConsumerRecord<byte[], byte[]>> last(String topic, int count) {
        try (var consumer = new KafkaConsumer<>(settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .toList());
            var ends = consumer.endOffsets(consumer.assignment());
            ends.forEach((partition, end) -> consumer.seek(partition, Math.max(0, end - count / ends.size())));
            var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
            await().atMost(Duration.ofMinutes(5)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
            return records;
        }
    }

    private Map<String, Object> settings() {
        return Map.of("bootstrap.servers", servers, "max.poll.records", 10_000);
    }
}
