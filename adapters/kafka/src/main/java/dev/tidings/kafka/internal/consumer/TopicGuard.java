package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.client.Topics;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Keeps a consumer from a topic that has replaced its own. Kafka's client would go on at its old position there. It
 * fetches by the topic's id, so this can happen only after new metadata, of which it tells its deserializer.
 */
final class TopicGuard implements Deserializer<byte[]>, ClusterResourceListener {

    private final Topics topics;
    private final Set<Topic> expected;
    private final AtomicLong updates = new AtomicLong();
    private long checkedUpdates; // only for the consumer's thread

    TopicGuard(Topics topics, Set<Topic> expected) {
        this.topics = topics;
        this.expected = expected;
    }

    @Override
    public byte[] deserialize(String topic, byte[] data) {
        return data;
    }

    @Override
    public void onUpdate(ClusterResource cluster) {
        updates.incrementAndGet();
    }

    /** Call it before records or positions are used. After an exception, the consumer must leave. */
    void check() {
        long seen = updates.get();
        if (seen == checkedUpdates) return;
        topics.lookUp(expected.stream().map(Topic::name).toList());
        for (var topic : expected)
            if (topics.isGone(topic))
                throw new UnknownTopicOrPartitionException("the topic " + topic.name() + " was deleted");
        checkedUpdates = seen;
    }
}
