package dev.tidings.kafka;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic that exists.
 *
 * @param id differs after the topic was deleted and created again; then old offsets mean nothing
 */
record Topic(String name, String id, int size) {
    List<TopicPartition> partitions() {
        return IntStream.range(0, size)
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
    }

    static List<TopicPartition> partitionsOf(Collection<Topic> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
    }
}
