package dev.tidings.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A compacted topic as a sorted map of texts. Calls throw {@link KafkaException}. Thread-safe. */
final class RegistryLog {
    /** A waiting fetch would hold up the next question on its connection. */
    private static final Map<String, Object> READER =
            Map.of("fetch.max.wait.ms", 0, "auto.offset.reset", "earliest", "interceptor.classes", List.of());

    private final TopicPartition partition;
    private final OnDemand<KafkaProducer<byte[], byte[]>> producer;
    private final OnDemand<KafkaConsumer<byte[], byte[]>> reader;
    private final NavigableMap<String, String> entries = new ConcurrentSkipListMap<>();
    private final ReentrantLock reading = new ReentrantLock(); // guards the reader and lastReadBegan
    private long lastReadBegan = System.nanoTime();
    private volatile boolean isClosed;

    RegistryLog(String topic, ClientSettings settings, OnDemand<KafkaProducer<byte[], byte[]>> producer) {
        this.partition = new TopicPartition(topic, 0);
        this.producer = producer;
        this.reader = new OnDemand<>(
                () -> settings.newReader("bindings", READER), client -> Calls.close(client, Duration.ZERO));
    }

    @Nullable
    String get(String key) {
        return entries.get(key);
    }

    /** Returns the entries whose keys begin with these words, by the rest of their keys. */
    Map<String, String> below(String words) {
        var found = new LinkedHashMap<String, String>();
        entries.subMap(words + " ", words + "!")
                .forEach((key, value) -> found.put(key.substring(words.length() + 1), value));
        return found;
    }

    /** Reads all that was written before this call. Callers share a read that began after their call. */
    void refresh() {
        long called = System.nanoTime();
        locked(() -> {
            if (lastReadBegan - called > 0) return;
            long began = System.nanoTime();
            readToEnd(reader.get(), began + ClientSettings.PATIENCE.toNanos());
            lastReadBegan = began;
        });
    }

    private void readToEnd(KafkaConsumer<byte[], byte[]> consumer, long deadline) {
        if (consumer.assignment().isEmpty()) consumer.assign(List.of(partition));
        long end = requireNonNull(
                consumer.endOffsets(List.of(partition), ClientSettings.PATIENCE).get(partition));
        if (consumer.position(partition, ClientSettings.PATIENCE) > end) consumer.seekToBeginning(List.of(partition));
        while (consumer.position(partition, ClientSettings.PATIENCE) < end) {
            if (System.nanoTime() - deadline > 0) throw timeout();
            for (var record : consumer.poll(Duration.ofMillis(50))) {
                if (record.key() == null) continue;
                var key = new String(record.key(), UTF_8);
                if (record.value() == null) entries.remove(key);
                else entries.put(key, new String(record.value(), UTF_8));
            }
        }
    }

    /** Writes entries, and returns when they can be read here. */
    void put(Map<String, String> more) {
        if (more.isEmpty()) return;
        more.entrySet().stream()
                .map(entry -> send(entry.getKey(), entry.getValue()))
                .toList()
                .forEach(Calls::answer);
        refresh();
    }

    /** @param value null to remove the entry */
    Future<RecordMetadata> send(String key, @Nullable String value) {
        return producer.get()
                .send(new ProducerRecord<>(
                        partition.topic(), 0, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8)));
    }

    /** Writes all known entries again, into a topic that has replaced the former one. */
    void restore() {
        locked(reader::discard);
        producer.discard(); // it knows the former topic by its id
        refresh();
        put(new TreeMap<>(entries));
    }

    private void locked(Runnable step) {
        try {
            if (!reading.tryLock(ClientSettings.PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) throw timeout();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        try {
            step.run();
        } finally {
            reading.unlock();
            if (isClosed) close();
        }
    }

    private TimeoutException timeout() {
        return new TimeoutException("cannot read the topic " + partition.topic() + " in time");
    }

    /** Does not wait: a thread that still reads closes the reader afterwards. */
    void close() {
        isClosed = true;
        if (!reading.tryLock()) return;
        try {
            reader.close();
        } finally {
            reading.unlock();
        }
    }
}
