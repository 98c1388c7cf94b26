package dev.tidings.kafka.internal.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.OnDemand;
import dev.tidings.kafka.internal.client.RecordWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The compacted topic that services share. */
public final class RegistryTopic implements RegistryPlace {

    /** A waiting fetch would hold up the next question on its connection. */
    private static final Map<String, Object> READER =
            Map.of("fetch.max.wait.ms", 0, "auto.offset.reset", "earliest", "interceptor.classes", List.of());

    private final TopicPartition partition;
    private final RecordWriter producer;
    private final OnDemand<KafkaConsumer<byte[], byte[]>> reader;
    private final NavigableMap<String, String> entries = new ConcurrentSkipListMap<>();
    private final ReentrantLock reading = new ReentrantLock(); // guards the reader and lastReadBegan
    private long lastReadBegan = System.nanoTime();
    private volatile Future<?> lastSent = CompletableFuture.completedFuture("");
    private volatile boolean isClosed;

    public RegistryTopic(String topic, ClientSettings settings, RecordWriter producer) {
        this.partition = new TopicPartition(topic, 0);
        this.producer = producer;
        this.reader = new OnDemand<>(
                () -> settings.newReader("bindings", READER), client -> Calls.close(client, Duration.ZERO));
    }

    @Override
    public NavigableMap<String, String> entries() {
        return entries;
    }

    /** Callers share a read that began after their call. */
    @Override
    public void refresh() {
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

    @Override
    public void write(Map<String, String> changed, Set<String> removed) {
        var sent = new ArrayList<Future<Void>>();
        changed.forEach((key, value) -> sent.add(send(key, value)));
        for (var key : removed) sent.add(send(key, null));
        sent.forEach(Calls::answer);
        refresh();
    }

    @Override
    public synchronized void writeLater(String key, @Nullable String value) {
        lastSent = send(key, value);
    }

    /** Waits for the entries of {@link #writeLater}. */
    public void settle() {
        Calls.answer(lastSent);
    }

    private Future<Void> send(String key, @Nullable String value) {
        return producer.send(new ProducerRecord<>(
                partition.topic(), 0, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8)));
    }

    /** Writes all known entries again, into a topic that has replaced the former one. */
    public void restore() {
        locked(reader::discard);
        producer.discard(); // it knows the former topic by its id
        refresh();
        write(new TreeMap<>(entries), Set.of());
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
