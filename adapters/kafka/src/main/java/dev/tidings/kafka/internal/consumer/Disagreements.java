package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.records.Keys;
import dev.tidings.kafka.internal.records.Records;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of each sign that the publishers of a topic give one key two partitions. Used by one thread. */
final class Disagreements {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private final String queue;
    private final String topic;
    private final Set<String> logged = new HashSet<>();
    private boolean hasNumber;
    private boolean hasDigits;
    private boolean hasOwn;
    private boolean hasMisplaced;
    private long firstMoved = Long.MAX_VALUE;
    private long lastUnmoved;

    Disagreements(String queue, String topic) {
        this.queue = queue;
        this.topic = topic;
    }

    /** @param sizes the numbers of partitions that the topic has had */
    void see(ConsumerRecord<byte[], byte[]> record, NavigableSet<Integer> sizes) {
        var key = record.key();
        if (key == null || key.length == 0 || sizes.last() == 1) return;
        hasNumber |= key[0] == 0 && (key.length == Long.BYTES || key.length == Integer.BYTES);
        hasDigits |= isDigits(key);
        hasOwn = hasOwn || Records.routingKey(record) != null;
        boolean fitsNow = Records.isPlacedBy(record, sizes.last());
        boolean fitsBefore = sizes.size() == 1
                ? fitsNow
                : sizes.headSet(sizes.last()).stream().anyMatch(size -> Records.isPlacedBy(record, size));
        if (fitsNow && !fitsBefore) firstMoved = Math.min(firstMoved, record.timestamp());
        if (fitsBefore && !fitsNow) lastUnmoved = Math.max(lastUnmoved, record.timestamp());
        hasMisplaced |= !fitsNow && !fitsBefore;

        if (hasNumber && hasDigits)
            warn("Some keys are numbers, and others are text. Declare the same " + Keys.TYPE + " in each service");
        if (hasOwn && hasMisplaced)
            warn("One has used another number of partitions, or not Java's default partitioner");
        if (lastUnmoved > firstMoved)
            warn("One still uses the former number of partitions. Stop the publishers while you add partitions");
    }

    private static boolean isDigits(byte[] key) {
        for (byte each : key) if (each < '0' || each > '9') return false;
        return true;
    }

    private void warn(String sign) {
        if (logged.add(sign))
            log.warn(
                    "publishers disagree on partitions, so the order of a key can change, queue={} topic={}. {}",
                    queue,
                    topic,
                    sign);
    }
}
