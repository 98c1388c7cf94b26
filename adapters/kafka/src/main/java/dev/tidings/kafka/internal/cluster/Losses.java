package dev.tidings.kafka.internal.cluster;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.kafka.internal.registry.StoredForm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The lost records of one queue: those that its consumers have noted, and those that no consumer has missed yet. */
public final class Losses {
    private final Cluster cluster;
    private final Registry registry;
    private final String queue;
    private final Map<StoredForm.Gap, Long> noted;
    private final List<Lag> overtaken;
    private final List<Topic> replaced;

    /** @param group null if it cannot be read */
    public Losses(Cluster cluster, String queue, Lags.@Nullable Group group) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.queue = queue;
        this.noted = registry.lossesOf(queue);
        var lags = group == null ? List.<Lag>of() : group.lags();
        // A member may have fetched the deleted records. If it has not, it notes the loss itself.
        boolean hasMembers = group != null && group.members() > 0;
        this.overtaken =
                lags.stream().filter(lag -> !hasMembers && lag.deleted() > 0).toList();
        this.replaced = lags.stream()
                .map(Lag::topic)
                .distinct()
                .filter(this::isReplaced)
                .toList();
    }

    private boolean isReplaced(Topic topic) {
        var startedOn = registry.startedOn(queue, topic.name());
        if (startedOn == null) return !registry.formerIds(topic).isEmpty();
        return !startedOn.equals(topic.id()) && !registry.isElsewhere(topic, startedOn);
    }

    /** The trouble counts 1 if no number is known. */
    public Optional<Trouble> trouble() {
        var all = new HashMap<>(noted);
        for (var lag : overtaken)
            all.merge(new StoredForm.Gap(lag.partition(), lag.offset()), lag.deleted(), Math::max);
        for (var topic : replaced) all.put(new StoredForm.Gap(topic.partitions().getFirst(), -1), 0L);
        if (all.isEmpty()) return Optional.empty();
        var deleted = new HashMap<String, Long>();
        var reasons = new TreeSet<String>();
        all.forEach((gap, count) -> {
            var topic = gap.partition().topic();
            if (count > 0) deleted.merge(topic, count, Long::sum);
            else if (gap.offset() < 0) reasons.add("the topic " + topic + " was deleted and created again");
            else reasons.add("Kafka has lost the end of the partition " + gap.partition());
        });
        deleted.forEach((topic, count) -> reasons.add(
                "Kafka has deleted " + count + (count == 1 ? " unread record of " : " unread records of ") + topic));
        long count = deleted.values().stream().mapToLong(Long::longValue).sum();
        return Optional.of(TroubleKind.RECORDS_LOST.at(queue, Math.max(1, count), String.join("; ", reasons)));
    }

    /** Clears only the losses of {@link #trouble}. The group skips no record that still exists. */
    public void clear() {
        var beginnings = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var lag : overtaken)
            beginnings.put(lag.partition(), Checkpoint.at(lag.beginning()).toCommit(lag.topic()));
        if (!beginnings.isEmpty())
            Calls.answer(
                    cluster.admin().alterConsumerGroupOffsets(queue, beginnings).all());
        for (var lag : overtaken)
            registry.moveCopy(queue, lag.topic(), lag.partition().partition(), lag.beginning());
        for (var topic : replaced)
            if (registry.startedOn(queue, topic.name()) == null) registry.removeFormerIds(topic);
            else registry.start(queue, topic, Map.of());
        registry.removeLosses(queue, noted.keySet());
    }
}
