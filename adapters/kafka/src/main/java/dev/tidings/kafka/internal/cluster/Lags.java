package dev.tidings.kafka.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.spi.QueueDepth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far the groups of queues are behind their topics. It asks for all queues together. Thread-safe. */
public final class Lags {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final Duration SAME_SAMPLE = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final BiPredicate<String, String> skips;
    private final Heads heads;
    private final Map<String, Counted> counted = new ConcurrentHashMap<>();

    public record Group(int members, List<Lag> lags) {
        public long records() {
            return lags.stream().mapToLong(Lag::records).sum();
        }

        public long recordsIn(String topic) {
            return lags.stream()
                    .filter(lag -> lag.topic().name().equals(topic))
                    .mapToLong(Lag::records)
                    .sum();
        }

        public QueueDepth depth() {
            return new QueueDepth(records(), members);
        }
    }

    /** Each existing queue is in one of the two maps. */
    record Reading(Map<String, Group> groups, Map<String, KafkaException> failures) {}

    private record Counted(Group group, long at) {
        boolean isBehindNow() {
            return group.records() > 0 && System.nanoTime() - at < SAME_SAMPLE.toNanos();
        }
    }

    public Lags(Cluster cluster) {
        this(cluster, (queue, topic) -> false);
    }

    /** @param skips tells for a queue and a bound topic whether the lag leaves it out */
    public Lags(Cluster cluster, BiPredicate<String, String> skips) {
        this.skips = skips;
        this.cluster = cluster;
        this.heads = new Heads(cluster.settings());
    }

    public Map<String, QueueDepth> depths(Collection<String> queues) {
        var depths = new HashMap<String, QueueDepth>();
        read(queues).groups().forEach((queue, group) -> {
            depths.put(queue, group.depth());
            counted.put(queue, new Counted(group, System.nanoTime()));
        });
        return depths;
    }

    /** Uses the offsets of a depth that was just read. Otherwise a busy queue would often have a depth without an age. */
    public Map<String, Duration> ages(Collection<String> queues) {
        var groups = new HashMap<String, Group>();
        for (var queue : queues) {
            var last = counted.remove(queue);
            if (last != null && last.isBehindNow()) groups.put(queue, last.group());
        }
        groups.putAll(
                read(queues.stream().filter(queue -> !groups.containsKey(queue)).toList())
                        .groups());
        var found = headsOf(groups.values());
        var ages = new HashMap<String, Duration>();
        groups.forEach((queue, group) -> {
            var age = found.oldest(group.lags());
            if (age != null) ages.put(queue, age);
        });
        return ages;
    }

    Heads.Found headsOf(Collection<Group> groups) {
        return heads.of(groups.stream().flatMap(group -> group.lags().stream()).toList());
    }

    /** Throws if a group cannot be read, because it may have members or unread records. */
    public Map<String, Lags.Group> groupsOf(List<String> queues) {
        cluster.topics().lookUp(Survey.topicNames(cluster, queues, List.of()));
        var reading = read(queues);
        if (!reading.failures().isEmpty())
            throw reading.failures().values().iterator().next();
        return reading.groups();
    }

    public int membersOf(String queue) {
        return members(cluster.admin()
                .describeConsumerGroups(List.of(queue))
                .describedGroups()
                .get(queue));
    }

    Reading read(Collection<String> queues) {
        var existing = queues.stream().filter(cluster.registry()::hasQueue).toList();
        var reading = new Reading(new TreeMap<>(), new TreeMap<>());
        try {
            var sources = new HashMap<String, Set<Topic>>();
            forEach(existing, reading, queue -> sources.put(queue, cluster.sourcesOf(queue, skips)));
            if (!sources.isEmpty()) dropOffline(sources, reading);
            if (!sources.isEmpty()) readGroups(sources, reading);
        } catch (KafkaException e) {
            for (var queue : existing)
                if (!reading.groups().containsKey(queue)) reading.failures().putIfAbsent(queue, e);
        }
        reading.failures()
                .forEach((queue, e) -> log.debug("cannot read the lag, queue={}: {}", queue, Calls.reasonOf(e)));
        return reading;
    }

    /** A refusal concerns one queue. An outage ends the reading. */
    private static void forEach(Collection<String> queues, Reading reading, Consumer<String> step) {
        for (var queue : queues) {
            try {
                step.accept(queue);
            } catch (KafkaException e) {
                if (Calls.isOutage(e)) throw e;
                reading.failures().put(queue, e);
            }
        }
    }

    /** A question about a partition without a leader would wait for its timeout, and fail for all queues. */
    private void dropOffline(Map<String, Set<Topic>> sources, Reading reading) {
        var names = sources.values().stream()
                .flatMap(Set::stream)
                .map(Topic::name)
                .distinct()
                .toList();
        cluster.admin().describeTopics(names).topicNameValues().forEach((name, call) -> {
            try {
                for (var each : Calls.answer(call).partitions())
                    if (each.leader() == null || each.leader().isEmpty())
                        throw new LeaderNotAvailableException(
                                "the partition " + name + "-" + each.partition() + " has no leader");
            } catch (LeaderNotAvailableException | UnknownTopicOrPartitionException | AuthorizationException e) {
                sources.forEach((queue, topics) -> {
                    if (topics.stream().anyMatch(topic -> topic.name().equals(name)))
                        reading.failures().put(queue, e);
                });
            }
        });
        sources.keySet().removeAll(reading.failures().keySet());
    }

    /** Reads the commits last, so that a record that is read and then deleted never looks lost. */
    private void readGroups(Map<String, Set<Topic>> sources, Reading reading) {
        var consumed = sources.keySet().stream()
                .filter(queue -> !Layout.isDeadLetters(queue))
                .toList();
        var described = cluster.admin().describeConsumerGroups(consumed).describedGroups();
        var ends = cluster.topics()
                .ends(Topic.partitionsOf(sources.values().stream()
                        .flatMap(Set::stream)
                        .distinct()
                        .toList()));
        var beginnings = cluster.topics().beginnings(ends.keySet());
        var commits = cluster.admin()
                .listConsumerGroupOffsets(sources.keySet().stream()
                        .collect(Collectors.toMap(queue -> queue, queue -> new ListConsumerGroupOffsetsSpec())));
        forEach(sources.keySet(), reading, queue -> {
            var committed = committed(queue, commits.partitionsToOffsetAndMetadata(queue));
            var lags = new ArrayList<Lag>();
            for (var topic : requireNonNull(sources.get(queue)))
                for (var id : topic.partitions()) {
                    long offset = cluster.registry()
                            .position(queue, topic, id.partition(), committed.get(id))
                            .offset();
                    lags.add(new Lag(
                            topic, id, requireNonNull(beginnings.get(id)), offset, requireNonNull(ends.get(id))));
                }
            reading.groups().put(queue, new Group(members(described.get(queue)), lags));
        });
    }

    /** A service needs no right on the group of its dead letters. */
    private static Map<TopicPartition, OffsetAndMetadata> committed(
            String queue, Future<Map<TopicPartition, OffsetAndMetadata>> call) {
        try {
            return Calls.answer(call);
        } catch (GroupIdNotFoundException e) {
            return Map.of();
        } catch (AuthorizationException e) {
            if (Layout.isDeadLetters(queue)) return Map.of();
            throw e;
        }
    }

    private static int members(@Nullable Future<ConsumerGroupDescription> call) {
        try {
            return call == null ? 0 : Calls.answer(call).members().size();
        } catch (GroupIdNotFoundException e) {
            return 0;
        }
    }

    public void close() {
        heads.close();
    }
}
