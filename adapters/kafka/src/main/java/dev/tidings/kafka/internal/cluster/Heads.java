package dev.tidings.kafka.internal.cluster;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.OnDemand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the first unread records of partitions. It remembers them, so a group that stands still costs no fetch. Thread-safe. */
final class Heads {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final int MOST_REMEMBERED = 4_096;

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

    private final OnDemand<KafkaConsumer<byte[], byte[]>> reader;
    private final ReentrantLock reading = new ReentrantLock();
    private final Map<Position, Head> remembered = new HashMap<>(); // guarded by reading

    private record Position(String topicId, int partition, long offset) {
        static Position of(Lag lag) {
            return new Position(lag.topic().id(), lag.partition().partition(), lag.first());
        }
    }

    /**
     * @param written in milliseconds since 1970; negative if unknown
     * @param recordBytes the mean size of the records near it, without compression
     */
    record Head(long written, long recordBytes) {
        /** No record is unread. The markers of transactions may be. */
        static final Head NONE = new Head(-1, 0);

        @Nullable
        Duration age() {
            return written < 0 ? null : Duration.ofMillis(Math.max(0, System.currentTimeMillis() - written));
        }
    }

    /** @param heads without those that could not be read */
    record Found(Map<Lag, Head> heads) {
        Head of(Lag lag) {
            return heads.getOrDefault(lag, Head.NONE);
        }

        boolean hasAll(List<Lag> lags) {
            return heads.keySet().containsAll(lags);
        }

        /** Returns null if no record is unread, or if an unknown one may be older. */
        @Nullable
        Duration oldest(List<Lag> lags) {
            if (!hasAll(lags)) return null;
            return lags.stream()
                    .flatMap(lag -> Stream.ofNullable(of(lag).age()))
                    .max(Duration::compareTo)
                    .orElse(null);
        }
    }

    Heads(ClientSettings settings) {
        this.reader =
                new OnDemand<>(() -> settings.newReader("ages", READER), client -> Calls.close(client, Duration.ZERO));
    }

    Found of(List<Lag> lags) {
        long deadline = System.nanoTime() + ClientSettings.PATIENCE.toNanos();
        var found = new HashMap<Lag, Head>();
        reading.lock();
        try {
            var open = new HashSet<Lag>();
            for (var lag : lags) {
                var head = lag.records() == 0 ? Head.NONE : remembered.get(Position.of(lag));
                if (head == null) open.add(lag);
                else found.put(lag, head);
            }
            if (remembered.size() > MOST_REMEMBERED) remembered.clear();
            if (!open.isEmpty()) fetch(open, found, deadline);
        } catch (KafkaException e) {
            log.debug("cannot read the oldest unread records: {}", Calls.reasonOf(e));
        } finally {
            reading.unlock();
        }
        return new Found(found);
    }

    /** Walks up all partitions at once. One fetch serves the groups whose offsets are close together. */
    private void fetch(Set<Lag> open, Map<Lag, Head> found, long deadline) {
        var consumer = reader.get();
        Map<TopicPartition, Long> sought = Map.of();
        while (!open.isEmpty()) {
            if (System.nanoTime() - deadline > 0)
                throw new TimeoutException("cannot read " + sought.keySet() + " in time");
            var lowest = open.stream().collect(Collectors.toMap(Lag::partition, Lag::first, Math::min));
            if (!lowest.keySet().equals(sought.keySet())) consumer.assign(lowest.keySet());
            for (var each : lowest.entrySet())
                if (!each.getValue().equals(sought.get(each.getKey()))) consumer.seek(each.getKey(), each.getValue());
            sought = lowest;
            try {
                poll(consumer, open, found);
                open.removeIf(found::containsKey);
            } catch (TopicAuthorizationException e) {
                open.removeIf(lag -> e.unauthorizedTopics().contains(lag.topic().name()));
            }
        }
    }

    private void poll(KafkaConsumer<byte[], byte[]> consumer, Set<Lag> open, Map<Lag, Head> found) {
        var fetched = consumer.poll(Duration.ofMillis(50));
        for (var lag : open) {
            var unread = fetched.records(lag.partition()).stream()
                    .filter(record -> record.offset() >= lag.first())
                    .toList();
            if (!unread.isEmpty()) {
                var head = new Head(
                        unread.getFirst().timestamp(),
                        unread.stream().mapToLong(Heads::sizeOf).sum() / unread.size());
                found.put(lag, head);
                remembered.put(Position.of(lag), head);
            } else if (consumer.position(lag.partition(), ClientSettings.PATIENCE) >= lag.end())
                found.put(lag, Head.NONE);
        }
    }

    private static long sizeOf(ConsumerRecord<byte[], byte[]> record) {
        long size = Math.max(0L, record.serializedKeySize()) + Math.max(0L, record.serializedValueSize());
        for (var header : record.headers())
            size += header.key().length() + (header.value() == null ? 0L : header.value().length);
        return size;
    }

    /** Does not wait for a read that is under way. */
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
