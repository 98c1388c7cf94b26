package dev.tidings.kafka.internal.cluster;

import dev.tidings.BrokerCondition;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.kafka.internal.registry.StoredForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;

/** Records where each queue begins in its topics. Its group reads a topic only after that. Thread-safe. */
public final class Starts {

    private final Cluster cluster;
    private final Registry registry;
    private final RegistryKeeper keeper;

    Starts(Cluster cluster, RegistryKeeper keeper) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.keeper = keeper;
    }

    public boolean areRecorded(String queue, Set<Topic> sources) {
        return keeper.isComplete()
                && sources.stream().allMatch(topic -> {
                    var startedOn = registry.startedOn(queue, topic.name());
                    return startedOn == null || startedOn.equals(topic.id());
                });
    }

    /** @param wantedSince by queue and topic, the time of the declaration */
    void record(Set<String> queues, Map<String, Map<String, Instant>> wantedSince) {
        if (!keeper.isComplete()) return;
        var topics = new TreeMap<String, List<Topic>>();
        for (var queue : queues) {
            if (Layout.isDeadLetters(queue)) continue;
            var names = new TreeSet<>(registry.topicsOf(queue));
            names.addAll(wantedSince.getOrDefault(queue, Map.of()).keySet());
            names.add(cluster.layout().topicOf(queue));
            cluster.topics().lookUpOnce(names);
            topics.put(
                    queue,
                    names.stream()
                            .map(cluster.topics()::known)
                            .filter(Objects::nonNull)
                            .toList());
        }
        if (topics.isEmpty()) return;
        registry.setHome(topics.values().stream().flatMap(List::stream).collect(Collectors.toSet()), home());
        topics.forEach((queue, each) -> record(queue, each, wantedSince.getOrDefault(queue, Map.of())));
    }

    /** The id of the cluster alone would not do, because images of Kafka come with a fixed one. */
    private StoredForm.Home home() {
        var shared = cluster.topics().known(cluster.layout().registry().name());
        return new StoredForm.Home(
                String.valueOf(Calls.answer(cluster.admin().describeCluster().clusterId())),
                shared != null && cluster.registryLog().isShared() ? shared.id() : "");
    }

    private void record(String queue, List<Topic> topics, Map<String, Instant> wantedSince) {
        var about = "offsets of " + queue;
        var doubts = new ArrayList<String>();
        try {
            for (var topic : topics)
                if (topic.name().equals(cluster.layout().topicOf(queue))) arriveAtOwn(queue, topic);
                else doubts.addAll(arrive(queue, topic, wantedSince.get(topic.name())));
        } catch (UnknownMemberIdException e) { // another instance has set the offsets, and reads
            return;
        } catch (GroupAuthorizationException e) {
            cluster.state()
                    .report(new BrokerCondition(about, Calls.reasonOf(e), "Grant Read on the group " + queue + "."));
            return;
        }
        if (doubts.isEmpty()) cluster.state().resolve(about);
        else
            cluster.state()
                    .report(new BrokerCondition(
                            about,
                            "the queue has stopped, because it identifies records by their positions, and these are new on a"
                                    + " mirror. Records could take effect twice: " + String.join(", ", doubts),
                            "Set each of these partitions to its first unhandled record: kafka-consumer-groups.sh --group "
                                    + queue
                                    + " --topic TOPIC:PARTITION --reset-offsets --to-offset OFFSET --execute."
                                    + " See \"Fail over to a mirror\" in docs/operations/kafka.md."));
    }

    /** Returns the doubts that keep the queue from the topic. */
    private List<String> arrive(String queue, Topic topic, @Nullable Instant wantedSince) {
        var formerId = registry.startedOn(queue, topic.name());
        if (topic.id().equals(formerId)) return List.of();
        var arrival = new Arrival(
                cluster, queue, topic, formerId == null ? committedIfAllowed(queue) : cluster.committed(queue));
        var original = arrival.original(formerId);
        if (original != null) {
            var doubts = skipHandled(queue, arrival, original);
            if (!doubts.isEmpty()) {
                if (formerId == null) registry.start(queue, original, Map.of()); // so that the members leave
                return doubts;
            }
            arrival.acceptMirror();
            registry.start(queue, topic, cluster.topics().beginnings(topic.partitions()));
        } else if (formerId != null) {
            arrival.acceptLoss();
            registry.start(queue, topic, Map.of());
        } else if (wantedSince != null) begin(queue, topic, wantedSince);
        return List.of();
    }

    private List<String> skipHandled(String queue, Arrival arrival, Topic original) {
        var service = keeper.service();
        if (service != null && service.byPosition().contains(queue)) return arrival.skipHandled(original);
        // The inbox lacks old records, and those that a former program has handled.
        if (!arrival.isReturn() && !cluster.topics().isUnreadable(original.name())) arrival.skipHandled(original);
        return List.of();
    }

    /** A new queue must keep its records while it waits for the right. Its consumer reports that. */
    private Map<TopicPartition, OffsetAndMetadata> committedIfAllowed(String queue) {
        try {
            return cluster.committed(queue);
        } catch (GroupAuthorizationException e) {
            return Map.of();
        }
    }

    /** The queue's own topic has no start. Its former ids count as a loss, unless it is a mirror. */
    private void arriveAtOwn(String queue, Topic topic) {
        var formerIds = registry.formerIds(topic);
        if (formerIds.isEmpty()) return;
        var arrival = new Arrival(cluster, queue, topic, cluster.committed(queue));
        if (formerIds.stream().anyMatch(id -> arrival.original(id) == null)) return;
        arrival.acceptMirror();
        registry.removeFormerIds(topic);
    }

    /** Takes the offsets before it looks again. So if several instances write, each start precedes the first write. */
    public void begin(String queue, Topic topic, Instant since) {
        var offsets = cluster.settings().beginsWithOldest()
                ? cluster.topics().beginnings(topic.partitions())
                : cluster.topics().after(since, topic.partitions());
        cluster.registryLog().refresh();
        if (registry.startedOn(queue, topic.name()) == null) registry.start(queue, topic, offsets);
    }
}
