package dev.tidings.kafka.internal.cluster;

import dev.tidings.kafka.internal.client.Topic;
import org.apache.kafka.common.TopicPartition;

/**
 * How far a group is behind in one partition. It also counts records of types that the queue skips.
 *
 * @param offset where the group goes on; below the beginning if unread records are gone
 */
record Lag(Topic topic, TopicPartition partition, long beginning, long offset, long end) {
    long first() {
        return Math.max(beginning, offset);
    }

    long records() {
        return Math.max(0, end - first());
    }

    /** Returns how many unread records Kafka has deleted. */
    long deleted() {
        return first() - offset;
    }
}
