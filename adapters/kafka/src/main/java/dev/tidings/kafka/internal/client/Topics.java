package dev.tidings.kafka.internal.client;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerCondition;
import dev.tidings.ConfigurationException;
import dev.tidings.kafka.KafkaBroker;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks topics up, remembers them, and creates them. Calls throw {@link KafkaException}. Thread-safe. */
public final class Topics {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private final OnDemand<Admin> admin;
    private final boolean mayCreate;
    private final Map<String, Topic> known = new ConcurrentHashMap<>();
    private final Map<String, KafkaException> absent = new ConcurrentHashMap<>();
    private final Map<String, Set<AclOperation>> rights = new ConcurrentHashMap<>();
    private final Map<String, String> lastIds = new ConcurrentHashMap<>();
    private final Set<String> seenIds = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasReplacement = new AtomicBoolean();
    private final Map<Integer, Node> leaders = new ConcurrentHashMap<>();

    /** Tells the size of the cluster while a node restarts, because Kafka lists only the running ones. */
    private final AtomicInteger mostReplicas = new AtomicInteger();

    public Topics(OnDemand<Admin> admin, boolean mayCreate) {
        this.admin = admin;
        this.mayCreate = mayCreate;
    }

    /** Returns null if the topic did not exist at the last look. It asks no server. */
    public @Nullable Topic known(String name) {
        return known.get(name);
    }

    /** Returns null if the topic does not exist now. */
    public @Nullable Topic find(String name) {
        if (!known.containsKey(name)) lookUp(List.of(name));
        return known.get(name);
    }

    /** Asks only for topics that it has never looked up. Throws if one is forbidden, because it may have records. */
    public Set<Topic> existing(Collection<String> names) {
        lookUpOnce(names);
        var topics = new HashSet<Topic>();
        for (var name : names) {
            var topic = known.get(name);
            if (topic != null) topics.add(topic);
            else if (isHidden(name)) throw new AuthorizationException("topic " + name + ": " + whyAbsent(name));
        }
        return topics;
    }

    public void lookUpOnce(Collection<String> names) {
        lookUp(names.stream()
                .filter(name -> !known.containsKey(name) && !absent.containsKey(name))
                .toList());
    }

    /** Returns whether the user had no right at all on the topic at the last look. */
    public boolean isHidden(String name) {
        return absent.get(name) instanceof AuthorizationException;
    }

    public boolean isUnreadable(String name) {
        return lacks(AclOperation.READ, name);
    }

    public boolean isUnwritable(String name) {
        return lacks(AclOperation.WRITE, name);
    }

    private boolean lacks(AclOperation right, String name) {
        var all = rights.getOrDefault(name, Set.of()); // empty if the server does not tell
        return isHidden(name) || (all.contains(AclOperation.DESCRIBE) && !all.contains(right));
    }

    /** Returns whether a topic has got another id since the last call. */
    public boolean takeReplacement() {
        return hasReplacement.getAndSet(false);
    }

    public boolean hasSeen(Topic topic) {
        return seenIds.contains(topic.id());
    }

    /** Returns whether the topic was missing or had another id at the last look. */
    public boolean isGone(Topic topic) {
        var current = known(topic.name());
        return isMissing(topic.name()) || (current != null && !current.id().equals(topic.id()));
    }

    /** Returns whether the cluster has said that the topic does not exist. */
    public boolean isMissing(String name) {
        return absent.get(name) instanceof UnknownTopicOrPartitionException;
    }

    public String whyAbsent(String name) {
        return switch (absent.get(name)) {
            case AuthorizationException e -> "the user may not describe it";
            case InvalidTopicException e -> "a name has up to 249 letters, digits, dots, dashes and underscores";
            case null, default -> "it does not exist";
        };
    }

    public void lookAgain() {
        lookUp(Stream.concat(known.keySet().stream(), absent.keySet().stream())
                .distinct()
                .toList());
    }

    public void lookUp(Collection<String> names) {
        if (names.isEmpty()) return;
        var withRights = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        admin.get().describeTopics(names, withRights).topicNameValues().forEach((name, call) -> {
            try {
                var found = Calls.answer(call);
                var id = found.topicId().toString();
                rights.put(name, Objects.requireNonNullElse(found.authorizedOperations(), Set.of()));
                seenIds.add(id);
                known.put(name, new Topic(name, id, found.partitions().size()));
                if (!id.equals(Objects.requireNonNullElse(lastIds.put(name, id), id))) hasReplacement.set(true);
                absent.remove(name);
                found.partitions().forEach(partition -> noteLeader(partition.leader()));
                for (var partition : found.partitions())
                    mostReplicas.accumulateAndGet(partition.replicas().size(), Math::max);
            } catch (UnknownTopicOrPartitionException | AuthorizationException | InvalidTopicException e) {
                absent.put(name, e);
                known.remove(name);
                rights.remove(name);
            }
        });
    }

    /** Creates the missing topics if it may, and returns a condition for each one that is still missing, by its name. */
    public Map<String, BrokerCondition> provide(Collection<Layout.Shape> shapes) {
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
        int replicas = Math.min(TopicCreation.WANTED_REPLICAS, Math.max(running, mostReplicas.get()));
        if (replicas == 0) throw new TimeoutException("no node is ready");
        var refusals = new TopicCreation(admin.get(), replicas).create(shapes);
        lookUp(shapes.stream().map(Layout.Shape::name).toList());
        return refusals;
    }

    /**
     * Corrects the registry's topic if it may. A server creates it with its defaults as soon as any producer asks for it.
     *
     * @throws ConfigurationException if the topic would drop entries
     */
    public void requireCompacted(String name) {
        var policy = setting(name, "cleanup.policy");
        if (policy == null || policy.equals("compact")) return;
        var flaw = "the topic " + name + " needs cleanup.policy=compact, because " + policy + " would drop bindings";
        if (!mayCreate) throw new ConfigurationException(flaw);
        var compact = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        try {
            Calls.answer(admin.get()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), List.of(compact)))
                    .all());
            log.warn("{}; Tidings has set it", flaw);
        } catch (ApiException e) {
            throw Calls.isOutage(e) ? e : new ConfigurationException(flaw, e);
        }
    }

    /** Returns null if the user may not read the settings of the topic. */
    public @Nullable String setting(String topic, String name) {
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

    private void noteLeader(@Nullable Node leader) {
        if (leader != null && !leader.isEmpty()) leaders.put(leader.id(), leader);
    }

    /** Returns the nodes that have ever led a known partition. It asks no server. */
    public List<Node> leaders() {
        return List.copyOf(leaders.values());
    }

    public Map<TopicPartition, Long> beginnings(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.earliest());
    }

    /** Returns the offsets after the last confirmed records, even behind an open transaction. */
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** Returns the offsets up to which consumers can read. A new queue begins there, because an open transaction may commit. */
    public Map<TopicPartition, Long> stableEnds(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest());
    }

    /** Returns the offset of the first record with a later time, or else the stable end. */
    public Map<TopicPartition, Long> after(Instant time, Collection<TopicPartition> partitions) {
        return after(time, partitions, IsolationLevel.READ_COMMITTED);
    }

    public Map<TopicPartition, Long> after(
            Instant time, Collection<TopicPartition> partitions, IsolationLevel isolation) {
        var firsts = new HashMap<>(offsets(partitions, OffsetSpec.latest(), isolation));
        offsets(partitions, OffsetSpec.forTimestamp(time.toEpochMilli() + 1), isolation)
                .forEach((partition, offset) -> {
                    if (offset >= 0) firsts.merge(partition, offset, Math::min);
                });
        return firsts;
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which) {
        return offsets(partitions, which, IsolationLevel.READ_COMMITTED);
    }

    private Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, OffsetSpec which, IsolationLevel isolation) {
        if (partitions.isEmpty()) return Map.of();
        var asked = new HashMap<TopicPartition, OffsetSpec>();
        for (var partition : partitions) asked.put(partition, which);
        var offsets = new HashMap<TopicPartition, Long>();
        Calls.answer(admin.get()
                        .listOffsets(asked, new ListOffsetsOptions(isolation))
                        .all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }
}
