package dev.tidings.kafka.internal.cluster;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.StoredForm;
import dev.tidings.kafka.internal.registry.StoredForm.TopicId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether publishers use the partitions that were added to an exchange's topic. They keep the recorded number
 * until something shows a publisher that does not know it. Thread-safe.
 */
public final class Growth {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private final Cluster cluster;
    private final Set<String> met = ConcurrentHashMap.newKeySet();

    Growth(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Asks no server. The next {@link #record} stores it. */
    public void metForeignRecord(Topic topic) {
        met.add(topic.id());
    }

    /** Call it before {@code Registry.addTopics}. */
    void record(Topic topic) {
        int recorded = cluster.registry().partitionsOf(topic);
        if (recorded == 0) notePast(topic);
        else if (met.contains(topic.id()) && !isForeign(topic)) markForeign(topic);
        if (cluster.registryLog().get(StoredForm.FOREIGN, TopicId.of(topic)) != null) noteOriginals(topic);
        if (recorded == 0 || recorded >= topic.size()) return;
        if (isForeign(topic) || usesAdded(topic, recorded)) follow(topic);
    }

    /** Tidings records a topic before it publishes there, so earlier records come from another program or a mirror. */
    private void notePast(Topic topic) {
        if (!wereWritten(topic.partitions())) return;
        cluster.registryLog().refresh();
        if (cluster.registry().partitionsOf(topic) > 0) return;
        markForeign(topic);
    }

    /** A subscriber may bring the original's number to a mirror after a publisher has recorded the real one. */
    private void noteOriginals(Topic topic) {
        for (var id : cluster.registry().formerIds(topic)) {
            int former = cluster.registry().partitionsOf(new Topic(topic.name(), id, topic.size()));
            if (former > 0 && former < topic.size() && !formerSizes(topic).containsKey(former)) leave(topic, former);
        }
    }

    private boolean isForeign(Topic topic) {
        return !cluster.registryLog().isShared()
                || cluster.registryLog().get(StoredForm.FOREIGN, TopicId.of(topic)) != null;
    }

    private void markForeign(Topic topic) {
        cluster.registryLog().put(StoredForm.FOREIGN, Map.of(TopicId.of(topic), StoredForm.Mark.SET));
    }

    private boolean usesAdded(Topic topic, int recorded) {
        try {
            return wereWritten(topic.partitions().subList(recorded, topic.size()));
        } catch (RetriableException e) { // an unused partition without a leader must stop nothing
            log.debug("cannot read the added partitions, topic={}: {}", topic.name(), Calls.reasonOf(e));
            return false;
        }
    }

    boolean wereWritten(List<TopicPartition> partitions) {
        return cluster.topics().ends(partitions).values().stream().anyMatch(end -> end > 0);
    }

    private void follow(Topic topic) {
        cluster.registryLog().refresh();
        int recorded = cluster.registry().partitionsOf(topic);
        if (recorded >= topic.size()) return;
        markForeign(topic);
        leave(topic, recorded);
        cluster.registry().acceptPartitions(topic);
    }

    private void leave(Topic topic, int former) {
        cluster.registryLog().put(StoredForm.formerSizesOf(topic.name()), Map.of(former, System.currentTimeMillis()));
        log.warn(
                "keys move to other partitions, topic={} partitions={} former={}; Tidings uses all, as other programs do."
                        + " Until each publisher has noticed them, records of one key can change their order",
                topic.name(),
                topic.size(),
                former);
    }

    /** Returns the former numbers of partitions, each with the time of its end in milliseconds since 1970. */
    public Map<Integer, Long> formerSizes(Topic topic) {
        return cluster.registryLog().all(StoredForm.formerSizesOf(topic.name()));
    }
}
