package dev.tidings.kafka.internal.cluster;

import dev.tidings.ConfigurationException;
import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.TopicSettings;
import dev.tidings.kafka.internal.registry.StoredForm;
import dev.tidings.spi.Topology;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the compacted topics of queues at the start, and reports them later, unless their service says that this is meant. The registry lists those
 * topics for the doctor. Thread-safe.
 */
public final class Compaction {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private static final String REMEDY =
            "Set cleanup.policy=delete. If the latest record of each key is enough, list the"
                    + " topic in tidings.broker.kafka.compacted-topics, or in KafkaBroker.Builder.compactedTopics.";

    private final Cluster cluster;
    private final Set<String> meant = new ConcurrentSkipListSet<>();
    private final Set<String> ownQueues = ConcurrentHashMap.newKeySet();
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile List<Trouble> unmeant = List.of();
    private volatile Topology checked = Topology.empty();

    Compaction(Cluster cluster) {
        this.cluster = cluster;
    }

    public void allow(Collection<String> topics) {
        meant.addAll(topics);
    }

    /** Knows the topics that this service allows, and those of its queues whose settings it has read. */
    boolean isCompacted(String topic) {
        return meant.contains(topic) || found.contains(topic);
    }

    void record(Topology topology) {
        var wanted = List.copyOf(meant);
        for (var queue : topology.queues()) {
            if (Layout.isDeadLetters(queue)) continue;
            var entry = cluster.registryLog().get(StoredForm.COMPACTED, queue);
            // A change is written once, so that two versions of a service do not take turns.
            if (entry == null ? !meant.isEmpty() : !ownQueues.contains(queue) && !entry.equals(wanted))
                cluster.registryLog().put(StoredForm.COMPACTED, Map.of(queue, wanted));
            ownQueues.add(queue);
        }
        if (topology.bindings().equals(checked.bindings())) return;
        var bound = topology.bindings().stream()
                .map(Topology.Binding::exchange)
                .filter(name -> cluster.topics().known(name) != null)
                .distinct()
                .toList();
        var settings = TopicSettings.read(cluster.admin(), bound);
        unmeant = ownQueues.stream()
                .sorted()
                .flatMap(queue -> troubleOf(queue, settings).stream())
                .toList();
        var unknown = settings.values().stream()
                .filter(each -> each.values().isEmpty())
                .map(each -> each.topic().name())
                .toList();
        if (!unknown.isEmpty())
            log.warn(
                    "cannot tell whether compaction or retention drops unread records, topics={}; for these alerts, grant DescribeConfigs",
                    unknown);
        checked = topology;
    }

    Optional<Trouble> troubleOf(String queue, Map<String, TopicSettings> settings) {
        var topics = new TreeSet<>(cluster.registry().bindingsOf(queue).keySet());
        topics.add(cluster.layout().topicOf(queue));
        var entry = cluster.registryLog().get(StoredForm.COMPACTED, queue);
        if (entry != null) topics.removeAll(entry);
        topics.removeIf(
                name -> !settings.containsKey(name) || !settings.get(name).hasPolicy("compact"));
        if (topics.isEmpty()) return Optional.empty();
        found.addAll(topics);
        var subject = topics.size() == 1
                ? "its topic " + topics.first() + " is"
                : "its topics " + String.join(", ", topics) + " are";
        return Optional.of(TroubleKind.TOPIC_COMPACTED.at(
                queue, 1, subject + " compacted, so Kafka may drop an unread record when its key gets a newer one"));
    }

    /** @throws ConfigurationException if a declared queue has such a topic */
    public void requireMeant() {
        for (var each : unmeant)
            throw new ConfigurationException(
                    "The queue " + each.name() + " would miss events: " + each.reason() + ". " + REMEDY);
    }

    /** Logs a trouble of this service's queue once. */
    void warn(Trouble trouble) {
        if (ownQueues.contains(trouble.name()) && logged.add(trouble.name() + " " + trouble.reason()))
            log.warn("a queue can miss events, queue={}: {}. {}", trouble.name(), trouble.reason(), REMEDY);
    }
}
