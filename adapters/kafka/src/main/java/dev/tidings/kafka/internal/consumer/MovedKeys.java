package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.records.Records;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the order of a queue when keys move to other partitions, because a topic has grown or has a new type of key. The
 * first moved record of a partition waits until the group has settled the topic's older records, on whichever instance.
 * A record waits only for strictly older ones, so no two wait for each other. Used by one thread.
 */
final class MovedKeys {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    /** Twice the default of {@code metadata.max.age.ms}. Later records are in their new places, so nothing waits for them. */
    private static final long PUBLISHERS_FOLLOW_WITHIN = Duration.ofMinutes(10).toMillis();

    private final String queue;
    private final Dispatcher dispatcher;
    private final Cluster cluster;
    private final Interval looks = new Interval(Duration.ofMillis(200));
    private final Map<Partition, Progress> partitions = new HashMap<>();
    private final Map<Topic, Disagreements> disagreements = new HashMap<>();

    /** @param before the group must have settled the records before this time */
    private record Hold(long offset, long before) {}

    private static final class Progress {
        final ArrayDeque<Hold> holds = new ArrayDeque<>();

        /** The number of partitions by which the last records were placed. */
        int size;

        long keysChangedAt;

        /** The offsets for which the first hold waits. */
        @Nullable
        Map<TopicPartition, Long> awaited;

        Progress(int size) {
            this.size = size;
        }
    }

    MovedKeys(String queue, Dispatcher dispatcher, Cluster cluster) {
        this.queue = queue;
        this.dispatcher = dispatcher;
        this.cluster = cluster;
    }

    /** Call it before the partition gets these records. It asks no server. */
    void fence(Partition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        var topic = partition.topic();
        int recorded = cluster.registry().partitionsOf(topic);
        var former = cluster.growth().formerSizes(topic);
        long grownAt = former.values().stream().max(Long::compare).orElse(0L);
        long keysChangedAt = cluster.keyTypes().changedAt(topic);
        var sizes = new TreeSet<>(former.keySet());
        sizes.add(topic.size());
        if (recorded > 0) sizes.add(recorded);
        var progress = partitions.computeIfAbsent(partition, each -> new Progress(sizes.first()));
        var watch = disagreements.computeIfAbsent(topic, each -> new Disagreements(queue, topic.name()));
        for (var record : records) {
            watch.see(record, sizes);
            if (hasMoved(record, sizes, progress))
                hold(record, progress.size > recorded ? record.timestamp() : grownAt, progress);
            if (progress.keysChangedAt < keysChangedAt && keysChangedAt <= record.timestamp()) {
                progress.keysChangedAt = keysChangedAt;
                hold(record, keysChangedAt, progress);
            }
        }
        if (!progress.holds.isEmpty()) moveFence(partition, progress);
    }

    private static boolean hasMoved(
            ConsumerRecord<byte[], byte[]> record, NavigableSet<Integer> sizes, Progress progress) {
        if (progress.size == Integer.MAX_VALUE || Records.isPlacedBy(record, progress.size)) return false;
        for (int size : sizes.tailSet(progress.size, false))
            if (Records.isPlacedBy(record, size)) {
                progress.size = size;
                return true;
            }
        if (Records.routingKey(record) == null && record.partition() >= progress.size) { // by whichever hash
            progress.size = Objects.requireNonNullElse(sizes.higher(record.partition()), Integer.MAX_VALUE);
            return true;
        }
        if (Records.routingKey(record) == null || sizes.stream().anyMatch(size -> Records.isPlacedBy(record, size)))
            return false;
        progress.size = Integer.MAX_VALUE; // its publisher has seen a growth before this instance
        return true;
    }

    private static void hold(ConsumerRecord<byte[], byte[]> record, long changedAt, Progress progress) {
        if (record.timestamp() > 0)
            progress.holds.add(
                    new Hold(record.offset(), Math.min(record.timestamp(), changedAt + PUBLISHERS_FOLLOW_WITHIN)));
    }

    private void moveFence(Partition partition, Progress progress) {
        var first = progress.holds.peekFirst();
        dispatcher.change(() -> partition.fence(first == null ? Long.MAX_VALUE : first.offset()));
    }

    /** Releases the records whose predecessors are settled. */
    void advance() {
        if (!looks.isOver()) return;
        partitions.keySet().removeIf(partition -> !partition.isOpen());
        if (partitions.values().stream().allMatch(progress -> progress.holds.isEmpty())) return;
        var committed = cluster.committed(queue);
        partitions.forEach((partition, progress) -> {
            if (progress.holds.isEmpty() || !hasPassed(partition, progress, committed)) return;
            progress.holds.removeFirst();
            progress.awaited = null;
            moveFence(partition, progress);
        });
    }

    private boolean hasPassed(
            Partition partition, Progress progress, Map<TopicPartition, OffsetAndMetadata> committed) {
        var topic = partition.topic();
        var known = progress.awaited;
        var awaited = known != null
                ? known
                : cluster.topics()
                        .after(
                                Instant.ofEpochMilli(progress.holds.getFirst().before() - 1),
                                topic.partitions(),
                                IsolationLevel.READ_UNCOMMITTED);
        progress.awaited = awaited;
        for (var end : awaited.entrySet()) {
            var id = end.getKey();
            if (id.equals(partition.id())
                    || cluster.registry()
                                    .position(queue, topic, id.partition(), committed.get(id))
                                    .offset()
                            >= end.getValue()) continue;
            if (known == null)
                log.info("moved keys wait for older records, queue={} partition={}", queue, partition.id());
            return false;
        }
        return true;
    }
}
