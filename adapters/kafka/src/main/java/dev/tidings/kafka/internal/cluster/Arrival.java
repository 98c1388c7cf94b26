package dev.tidings.kafka.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.Registry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue meets a topic whose id is new to it. The topic may be a mirror, whose offsets count, or a successor of a deleted
 * one. Then the queue never starts at the end.
 */
final class Arrival {

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private final Cluster cluster;
    private final Registry registry;
    private final String queue;
    private final Topic topic;
    private final Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();

    /** @param committed the offsets of the queue's group */
    Arrival(Cluster cluster, String queue, Topic topic, Map<TopicPartition, OffsetAndMetadata> committed) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.queue = queue;
        this.topic = topic;
        for (var id : topic.partitions()) {
            var commit = committed.get(id);
            if (commit != null) commits.put(id, commit);
        }
    }

    /** Returns the topic that the queue has read on another cluster; null unless this one is its mirror. */
    @Nullable
    Topic original(@Nullable String formerId) {
        var committedFor = commits.values().stream()
                .map(Checkpoint.Origin::of)
                .filter(Objects::nonNull)
                .map(Checkpoint.Origin::topicId)
                .filter(id -> !id.equals(topic.id()))
                .findAny();
        var id = formerId != null ? formerId : committedFor.orElse(null);
        if (id == null) return null;
        var former = new Topic(topic.name(), id, topic.size());
        // Kafka deletes the commits with their topic. But a running member can commit once more.
        if (registry.homeOf(topic.name(), id) == null) return committedFor.isPresent() ? former : null;
        // Somebody has deleted the topic under this instance, perhaps together with the shared one.
        if (cluster.topics().hasSeen(former) && registry.haveSameClusterId(former, topic)) return null;
        return registry.isElsewhere(topic, id) && (!commits.isEmpty() || hasRecordsOf(former)) ? former : null;
    }

    /** A mirror keeps the times of its records. A cluster that was set up anew has only later ones. */
    private boolean hasRecordsOf(Topic former) {
        var partitions = topic.partitions();
        return partitions.stream()
                .map(id -> registry.copyOf(queue, former, id.partition()))
                .filter(Objects::nonNull)
                .map(Registry.Copy::time)
                .max(Comparator.naturalOrder())
                .filter(time -> !cluster.topics()
                        .after(time, partitions)
                        .equals(cluster.topics().beginnings(partitions)))
                .isPresent();
    }

    /**
     * Moves the group behind the records that it has handled in the original. Returns a description of each partition
     * where that place is unknown.
     */
    List<String> skipHandled(Topic original) {
        var beginnings = cluster.topics().beginnings(topic.partitions());
        var ends = new HashMap<>(cluster.topics().stableEnds(topic.partitions()));
        var doubts = new LinkedHashMap<TopicPartition, String>();
        for (var id : topic.partitions()) {
            var commit = commits.get(id);
            var copy = registry.copyOf(queue, original, id.partition());
            long offset = commit == null ? requireNonNull(beginnings.get(id)) : commit.offset();
            if (offset == requireNonNull(ends.get(id)) || isExact(original, commit, copy)) continue;
            doubts.put(
                    id,
                    id + " would go on at " + offset
                            + (copy == null
                                    ? ""
                                    : " (in the original, it had reached " + copy.offset() + " at " + copy.time()
                                            + ")"));
        }
        ends.keySet().retainAll(doubts.keySet());
        doubts.keySet().removeIf(this::isForeign);
        var found = new HashMap<TopicPartition, OffsetAndMetadata>();
        new Bookmarks(cluster, queue)
                .find(original, ends)
                .forEach((id, offset) -> found.put(id, new OffsetAndMetadata(offset)));
        found.entrySet()
                .removeIf(each -> isForeign(each.getKey())
                        && requireNonNull(commits.get(each.getKey())).offset()
                                >= each.getValue().offset());
        if (!found.isEmpty())
            Calls.answer(cluster.admin().alterConsumerGroupOffsets(queue, found).all());
        doubts.keySet().removeAll(found.keySet());
        return List.copyOf(doubts.values());
    }

    /** A person or a bookmark has chosen such an offset, or the mirror has kept that of a former program. */
    private boolean isForeign(TopicPartition id) {
        var commit = commits.get(id);
        return commit != null && !Checkpoint.isOwn(commit);
    }

    /** Returns whether the group has read this very topic before. It may have left records that no mirror has. */
    boolean isReturn() {
        return commits.values().stream()
                .map(Checkpoint.Origin::of)
                .anyMatch(origin -> origin != null && origin.topicId().equals(topic.id()));
    }

    /** A translated offset can be too low, and a synchronized one too old. So only an unchanged, last one is exact. */
    private static boolean isExact(Topic original, @Nullable OffsetAndMetadata commit, Registry.@Nullable Copy copy) {
        if (copy == null || !copy.isLast()) return false;
        if (commit == null) return copy.offset() == 0;
        return commit.offset() == copy.offset()
                && new Checkpoint.Origin(original.id(), Long.toString(copy.offset()))
                        .equals(Checkpoint.Origin.of(commit));
    }

    void acceptMirror() {
        log.warn(
                "the topic is a mirror, queue={} topic={}; going on from its offsets. Records that were not mirrored do not arrive",
                queue,
                topic.name());
        registry.mirrored(queue, topic);
    }

    void acceptLoss() {
        log.error(
                "topic was deleted and created again, queue={} topic={}; its unread records are lost",
                queue,
                topic.name());
        registry.lost(queue, topic.partitions().getFirst(), -1, 0);
    }
}
