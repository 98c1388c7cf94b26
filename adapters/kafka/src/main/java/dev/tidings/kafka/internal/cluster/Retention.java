package dev.tidings.kafka.internal.cluster;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.TopicSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Finds unread records that have used half of their topic's retention, in time or in bytes. It serves one survey. */
final class Retention {
    /** The sizes of all partitions of a node are a large answer. It is not needed this far below the limit. */
    private static final int FAR_BELOW = 16;

    private final Admin admin;
    private final Map<String, TopicSettings> topics;
    private final Heads.Found heads;
    private final Map<Integer, Map<TopicPartition, Long>> sizesByNode = new HashMap<>();

    Retention(Admin admin, Map<String, TopicSettings> topics, Heads.Found heads) {
        this.admin = admin;
        this.topics = topics;
        this.heads = heads;
    }

    /** The trouble counts all unread records of the affected partitions. */
    Optional<Trouble> of(String queue, Lags.Group group) {
        var reasons = new TreeSet<String>();
        long count = 0;
        for (var lag : group.lags()) {
            var limit = nearLimit(lag);
            if (limit == null) continue;
            reasons.add("unread records of " + lag.topic().name() + " have used over half of " + limit);
            count += lag.records();
        }
        return count == 0
                ? Optional.empty()
                : Optional.of(TroubleKind.RETENTION_NEAR.at(queue, count, String.join("; ", reasons)));
    }

    private @Nullable String nearLimit(Lag lag) {
        var topic = topics.get(lag.topic().name());
        if (lag.records() == 0 || topic == null || !topic.topic().equals(lag.topic()) || !topic.hasPolicy("delete"))
            return null;
        var age = heads.of(lag).age();
        long millis = topic.number("retention.ms");
        if (millis >= 0 && age != null && age.toMillis() > millis / 2) return "retention.ms=" + millis;
        long bytes = topic.number("retention.bytes");
        return bytes >= 0 && unreadBytes(lag, topic, bytes) > bytes / 2 ? "retention.bytes=" + bytes : null;
    }

    /** Estimates by the size on disk. If the user may not ask for it, the first unread records stand for all. */
    private long unreadBytes(Lag lag, TopicSettings topic, long limit) {
        long sampled = heads.of(lag).recordBytes() * lag.records();
        var leader = topic.partitions().get(lag.partition().partition()).leader();
        if (sampled < limit / FAR_BELOW || leader == null) return sampled;
        var size = sizesByNode.computeIfAbsent(leader.id(), this::sizesOn).get(lag.partition());
        return size == null ? sampled : Math.round(size.doubleValue() * lag.records() / (lag.end() - lag.beginning()));
    }

    private Map<TopicPartition, Long> sizesOn(int node) {
        try {
            var sizes = new HashMap<TopicPartition, Long>();
            for (var directories : Calls.answer(
                            admin.describeLogDirs(List.of(node)).allDescriptions())
                    .values())
                for (var directory : directories.values())
                    directory.replicaInfos().forEach((id, replica) -> sizes.merge(id, replica.size(), Math::max));
            return sizes;
        } catch (KafkaException e) {
            return Map.of();
        }
    }
}
