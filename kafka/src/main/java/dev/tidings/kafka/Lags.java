package dev.tidings.kafka;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.QueueDepth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far the group of a queue is behind its topics. It also counts records of types that the queue skips. Thread-safe. */
final class Lags {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    /** A server returns at least one batch, whatever its size. */
    private static final Map<String, Object> READER = Map.of(
            "max.partition.fetch.bytes",
            16_384,
            "fetch.max.wait.ms",
            0,
            "isolation.level",
            "read_uncommitted",
            "auto.offset.reset",
            "earliest",
            "interceptor.classes",
            List.of());

    private final Cluster cluster;
    private final OnDemand<KafkaConsumer<byte[], byte[]>> reader;
    private final ReentrantLock reading = new ReentrantLock();

    /** @param offset where the group goes on; below the beginning if unread records are gone */
    record Lag(TopicPartition partition, long beginning, long offset, long end) {
        long first() {
            return Math.max(beginning, offset);
        }

        long records() {
            return Math.max(0, end - first());
        }
    }

    Lags(Cluster cluster) {
        this.cluster = cluster;
        this.reader = new OnDemand<>(
                () -> cluster.settings().newReader("ages", READER), client -> Calls.close(client, Duration.ZERO));
    }

    Map<String, QueueDepth> depths(Collection<String> queues) {
        var depths = new HashMap<String, QueueDepth>();
        forEach(
                queues,
                queue -> depths.put(
                        queue,
                        new QueueDepth(
                                of(queue).stream().mapToLong(Lag::records).sum(), membersOf(queue))));
        return depths;
    }

    Map<String, Duration> ages(Collection<String> queues) {
        var ages = new HashMap<String, Duration>();
        forEach(
                queues,
                queue -> agesOf(of(queue)).values().stream()
                        .max(Duration::compareTo)
                        .ifPresent(age -> ages.put(queue, age)));
        return ages;
    }

    private void forEach(Collection<String> queues, Consumer<String> look) {
        for (var queue : queues) {
            try {
                if (cluster.registry().hasQueue(queue)) look.accept(queue);
            } catch (KafkaException e) {
                log.debug("cannot read the lag, queue={}: {}", queue, Calls.reasonOf(e));
                if (Calls.isOutage(e)) return;
            }
        }
    }

    List<Lag> of(String queue) {
        var topics = cluster.sourcesOf(queue);
        var ends = cluster.topics().ends(Topic.partitionsOf(topics));
        var beginnings = cluster.topics().beginnings(ends.keySet());
        var committed = committed(queue);
        var lags = new ArrayList<Lag>();
        for (var topic : topics)
            for (var id : topic.partitions()) {
                var checkpoint = Checkpoint.of(committed.get(id), topic);
                long offset = checkpoint == null
                        ? cluster.registry().fallback(queue, topic, id.partition())
                        : checkpoint.offset();
                lags.add(new Lag(id, requireNonNull(beginnings.get(id)), offset, requireNonNull(ends.get(id))));
            }
        return lags;
    }

    /** A service needs no right on the group of its dead letters. */
    private Map<TopicPartition, OffsetAndMetadata> committed(String queue) {
        try {
            return cluster.committed(queue);
        } catch (AuthorizationException e) {
            if (Layout.isDeadLetters(queue)) return Map.of();
            throw e;
        }
    }

    private int membersOf(String queue) {
        if (Layout.isDeadLetters(queue)) return 0;
        try {
            return requireNonNull(Calls.answer(cluster.admin()
                                    .describeConsumerGroups(List.of(queue))
                                    .all())
                            .get(queue))
                    .members()
                    .size();
        } catch (GroupIdNotFoundException e) {
            return 0;
        }
    }

    /** Returns the age of the first unsettled record of each partition that has one. */
    Map<TopicPartition, Duration> agesOf(List<Lag> lags) {
        var behind = new HashMap<TopicPartition, Lag>();
        for (var lag : lags) if (lag.records() > 0) behind.put(lag.partition(), lag);
        if (behind.isEmpty()) return Map.of();
        reading.lock();
        try {
            return readFirst(reader.get(), behind);
        } finally {
            reading.unlock();
        }
    }

    private static Map<TopicPartition, Duration> readFirst(
            KafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Lag> behind) {
        var ages = new HashMap<TopicPartition, Duration>();
        long deadline = System.nanoTime() + ClientSettings.PATIENCE.toNanos();
        consumer.assign(behind.keySet());
        consumer.resume(behind.keySet());
        behind.forEach((id, lag) -> consumer.seek(id, lag.first()));
        while (!behind.isEmpty()) {
            if (System.nanoTime() - deadline > 0)
                throw new TimeoutException("cannot read " + behind.keySet() + " in time");
            var records = consumer.poll(Duration.ofMillis(50));
            for (var id : records.partitions()) {
                long written = records.records(id).getFirst().timestamp();
                if (written >= 0) ages.put(id, Duration.ofMillis(Math.max(0, System.currentTimeMillis() - written)));
                behind.remove(id);
            }
            consumer.pause(records.partitions());
            behind.values().removeIf(lag -> consumer.position(lag.partition(), ClientSettings.PATIENCE) >= lag.end());
        }
        return ages;
    }

    /** Does not wait for a look that is under way. */
    void close() {
        Thread.ofVirtual().name("tidings-kafka-close").start(() -> {
            reading.lock();
            try {
                reader.close();
            } finally {
                reading.unlock();
            }
        });
    }
}
