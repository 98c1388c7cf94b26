package dev.tidings.kafka.internal.client;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic that exists.
 *
 * @param id differs after the topic was deleted and created again; then old offsets mean nothing
 */
public record Topic(String name, String id, int size) {
    public List<TopicPartition> partitions() {
        return IntStream.range(0, size)
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
    }

    public static List<TopicPartition> partitionsOf(Collection<Topic> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
    }
}
