package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.cluster.Cluster;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Lets a message straight to an ordered queue wait until the group has settled all that its other topics held before.
 * So the timeout of a waiting saga cannot overtake the event, whichever instance has that. Used by one thread.
 */
final class Barrier {
    private final String queue;
    private final List<TopicPartition> others;
    private final Dispatcher dispatcher;
    private final Cluster cluster;
    private final Interval looks = new Interval(Duration.ofMillis(200));
    private final Map<Partition, Long> nextFences = new HashMap<>();
    private Map<TopicPartition, Long> ends = Map.of();

    Barrier(String queue, Collection<Topic> others, Dispatcher dispatcher, Cluster cluster) {
        this.queue = queue;
        this.others = Topic.partitionsOf(others);
        this.dispatcher = dispatcher;
        this.cluster = cluster;
    }

    void advance(List<Partition> all) {
        // MovedKeys has the fences of the other topics.
        var fenced = all.stream().filter(each -> !others.contains(each.id())).toList();
        if (fenced.isEmpty() || !looks.isOver()) return;
        if (nextFences.isEmpty()) {
            ends = cluster.topics().ends(others);
            for (var partition : fenced) nextFences.put(partition, dispatcher.read(partition::fetchedTo));
        }
        var committed = cluster.committed(queue);
        for (var end : ends.entrySet()) {
            var reached = committed.get(end.getKey());
            if ((reached == null ? 0 : reached.offset()) < end.getValue()) return;
        }
        dispatcher.change(() -> nextFences.forEach(Partition::fence));
        nextFences.clear();
    }
}
