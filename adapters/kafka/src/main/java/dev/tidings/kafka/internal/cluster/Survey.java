package dev.tidings.kafka.internal.cluster;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.TopicSettings;
import dev.tidings.kafka.internal.registry.Registry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One reading of some queues and topics, and their troubles. An instance and the doctor share it. It changes nothing. */
public final class Survey {
    private final Cluster cluster;
    private final Registry registry;
    private final List<String> consumed;
    private final Set<String> names;
    private final int nodes;
    private final Map<String, TopicSettings> topics;
    private final Lags.Reading reading;
    private final Heads.Found heads;

    /** Throws {@link KafkaException} if the cluster does not answer. */
    public Survey(Cluster cluster, Lags lags, Collection<String> queues, Collection<String> moreTopics) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        // To delete dead letters is the way to clear them, so it is no loss.
        this.consumed = queues.stream()
                .filter(queue -> !Layout.isDeadLetters(queue))
                .distinct()
                .sorted()
                .toList();
        this.names = topicNames(cluster, queues, moreTopics);
        this.nodes = Calls.answer(cluster.admin().describeCluster().nodes()).size();
        this.topics = TopicSettings.read(
                cluster.admin(),
                names.stream()
                        .filter(name -> cluster.topics().known(name) != null)
                        .toList());
        this.reading = lags.read(queues);
        this.heads = lags.headsOf(reading.groups().values());
    }

    public static Set<String> topicNames(Cluster cluster, Collection<String> queues, Collection<String> more) {
        var names = new HashSet<>(more);
        names.add(cluster.layout().registry().name());
        for (var queue : queues) {
            names.add(cluster.layout().topicOf(queue));
            names.addAll(cluster.registry().topicsOf(queue));
        }
        return names;
    }

    public List<Trouble> troubles() {
        var troubles = new ArrayList<Trouble>();
        for (var queue : consumed)
            new Losses(cluster, queue, reading.groups().get(queue)).trouble().ifPresent(troubles::add);
        for (var queue : consumed)
            cluster.compaction().troubleOf(queue, topics).ifPresent(trouble -> {
                cluster.compaction().warn(trouble);
                troubles.add(trouble);
            });
        troubles.addAll(OpenTransactions.find(cluster.topics(), reading.groups(), heads));
        var retention = new Retention(cluster.admin(), topics, heads);
        reading.groups().forEach((queue, group) -> retention.of(queue, group).ifPresent(troubles::add));
        topics.forEach((name, settings) -> {
            var weaknesses = settings.weaknesses(nodes);
            if (!weaknesses.isEmpty())
                troubles.add(TroubleKind.REPLICAS_FEW.at(name, 1, String.join("; ", weaknesses)));
            int recorded = registry.partitionsOf(settings.topic());
            if (recorded > 0 && recorded != settings.topic().size())
                troubles.add(TroubleKind.PARTITIONS_CHANGED.at(
                        name,
                        1,
                        "it has " + settings.topic().size() + " partitions, but Tidings publishes to " + recorded));
        });
        return troubles;
    }

    public KafkaOperations.State state() {
        var queues = new TreeMap<String, KafkaOperations.Queue>();
        var unchecked = new TreeMap<String, String>();
        reading.failures()
                .forEach((queue, failure) -> unchecked.put(queue, "its lag is unknown: " + Calls.reasonOf(failure)));
        reading.groups().forEach((queue, group) -> {
            queues.put(
                    queue,
                    new KafkaOperations.Queue(
                            group.depth(),
                            heads.oldest(group.lags()),
                            cluster.layout().topicOf(queue),
                            registry.bindingsOf(queue)));
            var hidden = topicsThat(each -> each.values().isEmpty()
                    && group.lags().stream().anyMatch(lag -> lag.topic().equals(each.topic())));
            if (!heads.hasAll(group.lags())) unchecked.put(queue, "its oldest unread record cannot be read");
            else if (!hidden.isEmpty())
                unchecked.put(queue, "the retention of " + String.join(", ", hidden) + " is unknown");
        });
        var missing = names.stream().filter(cluster.topics()::isMissing).collect(Collectors.toSet());
        return new KafkaOperations.State(queues, unchecked, troubles(), missing);
    }

    private Set<String> topicsThat(Predicate<TopicSettings> condition) {
        return topics.values().stream()
                .filter(condition)
                .map(each -> each.topic().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
