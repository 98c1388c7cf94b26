package dev.tidings.torture.world;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** The questions and actions of an operator of Kafka. Each is repeated until the cluster answers. Thread-safe. */
public final class KafkaAdmin {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final String OFFSETS = "__consumer_offsets";

    private final Admin admin;

    KafkaAdmin(String servers) {
        admin = Admin.create(
                Map.of("bootstrap.servers", servers, "request.timeout.ms", 5_000, "default.api.timeout.ms", 15_000));
    }

    /** Returns the id of the node that leads the first partition. */
    public int leaderOf(String topic) {
        return ask(
                "the leader of " + topic,
                () -> describe(topic).partitions().getFirst().leader().id(),
                id -> id >= 0);
    }

    /** Asks the quorum, because the description of the cluster names a random node as its controller. */
    public int controller() {
        return ask(
                "the controller",
                () -> admin.describeMetadataQuorum().quorumInfo().get().leaderId(),
                id -> id >= 0);
    }

    public int coordinatorOf(String group) {
        return ask(
                "the coordinator of " + group, () -> group(group).coordinator().id(), id -> id >= 0);
    }

    public GroupType protocolOf(String group) {
        return ask("the protocol of " + group, () -> group(group).type());
    }

    /** Returns when the group has this many members, and has finished its rebalance. */
    public void awaitMembers(String group, int members) {
        var state = members == 0 ? GroupState.EMPTY : GroupState.STABLE;
        ask(
                members + " members in " + group,
                () -> group(group),
                now -> now.members().size() == members && now.groupState() == state);
    }

    /** Returns the new number of partitions. */
    public int addPartition(String topic) {
        int wanted = ask(
                        "the partitions of " + topic,
                        () -> describe(topic).partitions().size())
                + 1;
        return ask("another partition of " + topic, () -> {
            if (describe(topic).partitions().size() < wanted)
                admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(wanted)))
                        .all()
                        .get();
            return wanted;
        });
    }

    void createTopic(String name, int replicas) {
        var topic = new NewTopic(name, 1, (short) replicas)
                .configs(Map.of("min.insync.replicas", replicas > 1 ? "2" : "1"));
        ask("the topic " + name, () -> {
            if (!topics().contains(name))
                admin.createTopics(List.of(topic)).all().get();
            return name;
        });
    }

    private Set<String> topics() {
        return ask("the topics", () -> admin.listTopics().names().get());
    }

    void deleteTopics() {
        ask(
                "the deletion of all topics",
                () -> {
                    admin.deleteTopics(topics()).all().get();
                    return topics();
                },
                Set::isEmpty);
    }

    void restoreLeaders() {
        var topics = new HashSet<>(topics());
        topics.add(OFFSETS);
        ask(
                "all replicas in sync, under their preferred leaders",
                () -> {
                    var behind = new HashSet<TopicPartition>();
                    for (var topic :
                            admin.describeTopics(topics).allTopicNames().get().values())
                        for (var each : topic.partitions())
                            if (each.isr().size() < each.replicas().size()
                                    || !each.replicas().getFirst().equals(each.leader()))
                                behind.add(new TopicPartition(topic.name(), each.partition()));
                    if (!behind.isEmpty())
                        admin.electLeaders(ElectionType.PREFERRED, behind)
                                .partitions()
                                .get();
                    return behind;
                },
                Set::isEmpty);
    }

    /** Counts the records beyond the group's offsets: in its own topic, and in each topic for which it has an offset. */
    long lag(String group, String ownTopic) {
        return ask("the lag of " + group, () -> {
            var committed = admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get();
            var topics = new HashSet<>(Set.of(ownTopic));
            for (var partition : committed.keySet()) topics.add(partition.topic());
            var latest = new HashMap<TopicPartition, OffsetSpec>();
            for (var topic : topics)
                for (var each : describe(topic).partitions())
                    latest.put(new TopicPartition(topic, each.partition()), OffsetSpec.latest());
            long lag = 0;
            for (var end : admin.listOffsets(latest).all().get().entrySet()) {
                var reached = committed.get(end.getKey());
                // An offset beyond the end is wrong too, and must not cancel the lag of another partition.
                lag += Math.abs(end.getValue().offset() - (reached == null ? 0 : reached.offset()));
            }
            return lag;
        });
    }

    private TopicDescription describe(String topic) throws ExecutionException, InterruptedException {
        return requireNonNull(
                admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic));
    }

    private ConsumerGroupDescription group(String group) throws ExecutionException, InterruptedException {
        return requireNonNull(
                admin.describeConsumerGroups(List.of(group)).all().get().get(group));
    }

    private static <T> T ask(String what, Callable<T> question) {
        return ask(what, question, answer -> true);
    }

    private static <T> T ask(String what, Callable<T> question, Predicate<T> isWanted) {
        return await(what)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .ignoreExceptions()
                .until(question, isWanted);
    }

    void close() {
        admin.close(Duration.ZERO);
    }
}
