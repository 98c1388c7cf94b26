package dev.tidings.kafka.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.StoredForm;
import dev.tidings.kafka.internal.registry.StoredForm.Bookmark;
import dev.tidings.kafka.internal.registry.StoredForm.Print;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Notes the last handled record of a partition by its time and its content, and finds it again on a mirror. Calls throw
 * {@link KafkaException}.
 */
record Bookmarks(Cluster cluster, String queue) {

    /** The markers of transactions and aborted records have offsets too. */
    private static final int LOOK_BACK = 10;

    /** Times need not ascend, and an equal record may follow. */
    private static final int LOOK_AHEAD = 20_000;

    private static final Map<String, Object> READER =
            Map.of("fetch.max.wait.ms", 0, "auto.offset.reset", "earliest", "interceptor.classes", List.of());

    /** Sets a bookmark in each partition that its last member has left. */
    void set() {
        var registry = cluster.registry();
        for (var name : registry.topicsOf(queue)) {
            var topic = cluster.topics().known(name);
            if (topic == null || cluster.topics().isUnreadable(name)) continue;
            var ranges = new HashMap<TopicPartition, Checkpoint.Range>();
            for (var id : topic.partitions()) {
                var copy = registry.copyOf(queue, topic, id.partition());
                if (copy != null && copy.isLast() && copy.offset() > 0 && bookmarkOf(topic, id) == null)
                    ranges.put(id, new Checkpoint.Range(Math.max(0, copy.offset() - LOOK_BACK), copy.offset()));
            }
            var bookmarks = new HashMap<Integer, Bookmark>();
            read(
                    ranges,
                    (id, record) -> bookmarks.put(
                            id.partition(),
                            new Bookmark(
                                    topic.id(), requireNonNull(ranges.get(id)).to(), printOf(record))));
            cluster.registryLog().put(StoredForm.bookmarksOf(queue, name), bookmarks);
        }
    }

    /** Returns the first unhandled offset of each partition in which exactly one record fits the original's bookmark. */
    Map<TopicPartition, Long> find(Topic original, Map<TopicPartition, Long> ends) {
        var wanted = new HashMap<TopicPartition, Print>();
        var ranges = new HashMap<TopicPartition, Checkpoint.Range>();
        ends.forEach((id, end) -> {
            var print = bookmarkOf(original, id);
            if (print == null) return;
            var before = Instant.ofEpochMilli(print.time() - 1);
            long from =
                    requireNonNull(cluster.topics().after(before, List.of(id)).get(id));
            wanted.put(id, print);
            ranges.put(id, new Checkpoint.Range(from, Math.min(end, from + LOOK_AHEAD)));
        });
        var found = new HashMap<TopicPartition, Long>();
        var ambiguous = new HashSet<TopicPartition>();
        read(ranges, (id, record) -> {
            if (printOf(record).equals(wanted.get(id)) && found.put(id, record.offset() + 1) != null) ambiguous.add(id);
        });
        found.keySet().removeAll(ambiguous);
        return found;
    }

    /** Returns null if the group may have gone on since. */
    private @Nullable Print bookmarkOf(Topic topic, TopicPartition id) {
        var copy = cluster.registry().copyOf(queue, topic, id.partition());
        var entry = cluster.registryLog().get(StoredForm.bookmarksOf(queue, id.topic()), id.partition());
        if (copy == null || !copy.isLast() || entry == null) return null;
        return entry.topicId().equals(topic.id()) && entry.offset() == copy.offset() ? entry.print() : null;
    }

    private static Print printOf(ConsumerRecord<byte[], byte[]> record) {
        var checksum = new CRC32C();
        if (record.key() != null) checksum.update(record.key());
        if (record.value() != null) checksum.update(record.value());
        return new Print(record.timestamp(), checksum.getValue());
    }

    private void read(
            Map<TopicPartition, Checkpoint.Range> ranges,
            BiConsumer<TopicPartition, ConsumerRecord<byte[], byte[]>> receiver) {
        if (ranges.isEmpty()) return;
        long deadline = System.nanoTime() + ClientSettings.PATIENCE.toNanos();
        var open = new HashMap<>(ranges);
        var reader = cluster.settings().newReader("bookmarks", READER);
        try {
            reader.assign(ranges.keySet());
            ranges.forEach((id, range) -> reader.seek(id, range.from()));
            while (!open.isEmpty()) {
                if (System.nanoTime() - deadline > 0)
                    throw new TimeoutException("cannot read " + open.keySet() + " in time");
                var records = reader.poll(Duration.ofMillis(50));
                if (!records.isEmpty()) deadline = System.nanoTime() + ClientSettings.PATIENCE.toNanos();
                Map.copyOf(open).forEach((id, range) -> {
                    for (var record : records.records(id))
                        if (record.offset() < range.to()) receiver.accept(id, record);
                    if (reader.position(id, ClientSettings.PATIENCE) < range.to()) return;
                    open.remove(id);
                    reader.pause(List.of(id));
                });
            }
        } finally {
            Calls.close(reader, Duration.ZERO);
        }
    }
}
