package dev.tidings.kafka;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerCondition;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks topics up, remembers them, and creates them. Calls throw {@link KafkaException}. Thread-safe. */
final class Topics {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final int REPLICAS = 3;

    private final OnDemand<Admin> admin;
    private final boolean mayCreate;
    private final Map<String, Topic> known = new ConcurrentHashMap<>();
    private final Map<String, KafkaException> absent = new ConcurrentHashMap<>();
    private final Set<String> onlyDescribed = ConcurrentHashMap.newKeySet();

    /** Tells the size of the cluster while a node restarts, because Kafka lists only the running ones. */
    private final AtomicInteger mostReplicas = new AtomicInteger();

    Topics(OnDemand<Admin> admin, boolean mayCreate) {
        this.admin = admin;
        this.mayCreate = mayCreate;
    }

    /** Returns null if the topic did not exist at the last look. It asks no server. */
    @Nullable
    Topic known(String name) {
        return known.get(name);
    }

    /** Returns null if the topic does not exist now. */
    @Nullable
    Topic find(String name) {
        if (!known.containsKey(name)) lookUp(List.of(name));
        return known.get(name);
    }

    /** Asks only for topics that it has never looked up. Throws if one is forbidden, because it may have records. */
    Set<Topic> existing(Collection<String> names) {
        lookUpOnce(names);
        var topics = new HashSet<Topic>();
        for (var name : names) {
            var topic = known.get(name);
            if (topic != null) topics.add(topic);
            else if (isHidden(name)) throw new AuthorizationException("topic " + name + ": " + whyAbsent(name));
        }
        return topics;
    }

    void lookUpOnce(Collection<String> names) {
        lookUp(names.stream()
                .filter(name -> !known.containsKey(name) && !absent.containsKey(name))
                .toList());
    }

    /** Returns whether the user had no right at all on the topic at the last look. */
    boolean isHidden(String name) {
        return absent.get(name) instanceof AuthorizationException;
    }

    boolean isUnreadable(String name) {
        return isHidden(name) || onlyDescribed.contains(name);
    }

    /** Returns whether the cluster has said that the topic does not exist. */
    boolean isMissing(String name) {
        return absent.get(name) instanceof UnknownTopicOrPartitionException;
    }

    String whyAbsent(String name) {
        return switch (absent.get(name)) {
            case AuthorizationException e -> "the user may not describe it";
            case InvalidTopicException e -> "a name has up to 249 letters, digits, dots, dashes and underscores";
            case null, default -> "it does not exist";
        };
    }

    void lookAgain() {
        lookUp(Stream.concat(known.keySet().stream(), absent.keySet().stream())
                .distinct()
                .toList());
    }

    void lookUp(Collection<String> names) {
        if (names.isEmpty()) return;
        var withRights = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        admin.get().describeTopics(names, withRights).topicNameValues().forEach((name, call) -> {
            try {
                var found = Calls.answer(call);
                var rights = found.authorizedOperations(); // null or empty if the server does not tell
                if (rights != null && rights.contains(AclOperation.DESCRIBE) && !rights.contains(AclOperation.READ))
                    onlyDescribed.add(name);
                else onlyDescribed.remove(name);
                known.put(
                        name,
                        new Topic(
                                name,
                                found.topicId().toString(),
                                found.partitions().size()));
                absent.remove(name);
                for (var partition : found.partitions())
                    mostReplicas.accumulateAndGet(partition.replicas().size(), Math::max);
            } catch (UnknownTopicOrPartitionException | AuthorizationException | InvalidTopicException e) {
                absent.put(name, e);
                known.remove(name);
                onlyDescribed.remove(name);
            }
        });
    }

    /** Creates the missing topics if it may, and returns a condition for each one that is still missing, by its name. */
    Map<String, BrokerCondition> provide(Collection<Layout.Shape> shapes) {
        lookUp(shapes.stream()
                .map(Layout.Shape::name)
                .filter(name -> !known.containsKey(name))
                .toList());
        var creatable = shapes.stream()
                .filter(shape -> mayCreate && isMissing(shape.name()))
                .toList();
        var refusals = creatable.isEmpty() ? Map.<String, String>of() : create(creatable);
        var missing = new TreeMap<String, BrokerCondition>();
        for (var shape : shapes) {
            var name = shape.name();
            if (known.containsKey(name)) continue;
            if (creatable.contains(shape) && !refusals.containsKey(name))
                throw new UnknownTopicOrPartitionException("not all nodes know the new topic " + name + " yet");
            missing.put(
                    name,
                    new BrokerCondition(
                            "topic " + name,
                            refusals.getOrDefault(name, whyAbsent(name)),
                            "Provide the topic " + shape + "."));
        }
        return missing;
    }

    private Map<String, String> create(List<Layout.Shape> shapes) {
        int running = Calls.answer(admin.get().describeCluster().nodes()).size();
        int replicas = Math.min(REPLICAS, Math.max(running, mostReplicas.get()));
        if (replicas == 0) throw new TimeoutException("no node is ready");
        var refusals = new HashMap<String, String>();
        var calls = admin.get()
                .createTopics(
                        shapes.stream().map(shape -> safe(shape, replicas)).toList())
                .values();
        calls.forEach((name, call) -> {
            try {
                Calls.answer(call);
                log.info("created topic {}, replicas={}", name, replicas);
            } catch (TopicExistsException e) {
                log.debug("another instance has created topic {}", name);
            } catch (ApiException e) {
                if (Calls.isOutage(e)) throw e;
                refusals.put(name, "Kafka does not create it: " + Calls.reasonOf(e));
            }
        });
        lookUp(calls.keySet());
        return refusals;
    }

    /** A confirmed record is on two nodes, or else on a disk. */
    private static NewTopic safe(Layout.Shape shape, int replicas) {
        var settings = new HashMap<>(shape.settings());
        settings.putIfAbsent("cleanup.policy", "delete");
        settings.put("max.message.bytes", Integer.toString(ClientSettings.LARGEST_RECORD));
        if (replicas == REPLICAS) settings.put("min.insync.replicas", "2");
        else settings.put("flush.messages", "1");
        return new NewTopic(shape.name(), shape.partitions(), (short) replicas).configs(settings);
    }

    /** Returns null if the user may not read the settings of the topic. */
    @Nullable
    String setting(String topic, String name) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            var entry = requireNonNull(Calls.answer(admin.get()
                                    .describeConfigs(List.of(resource))
                                    .all())
                            .get(resource))
                    .get(name);
            return entry == null ? null : entry.value();
        } catch (AuthorizationException e) {
            return null;
        }
    }

    Map<TopicPartition, Long> beginnings(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.earliest());
    }

    /** Returns the offsets up to which consumers can read: an open transaction ends them. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest());
    }

    /** Returns the offset of the first record with a later time, or else the end. */
    Map<TopicPartition, Long> after(Instant time, Collection<TopicPartition> partitions) {
        var firsts = new HashMap<>(ends(partitions));
        offsets(partitions, OffsetSpec.forTimestamp(time.toEpochMilli() + 1)).forEach((partition, offset) -> {
            if (offset >= 0) firsts.merge(partition, offset, Math::min);
        });
        return firsts;
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which) {
        if (partitions.isEmpty()) return Map.of();
        var asked = new HashMap<TopicPartition, OffsetSpec>();
        for (var partition : partitions) asked.put(partition, which);
        var offsets = new HashMap<TopicPartition, Long>();
        Calls.answer(admin.get()
                        .listOffsets(asked, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                        .all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }
}
