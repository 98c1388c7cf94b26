package dev.tidings.kafka.internal.registry;

import static dev.tidings.kafka.internal.registry.StoredForm.BINDINGS;
import static dev.tidings.kafka.internal.registry.StoredForm.COMPACTED;
import static dev.tidings.kafka.internal.registry.StoredForm.HOMES;
import static dev.tidings.kafka.internal.registry.StoredForm.QUEUES;
import static dev.tidings.kafka.internal.registry.StoredForm.SIZES;
import static dev.tidings.kafka.internal.registry.StoredForm.TEMPORARIES;
import static dev.tidings.kafka.internal.registry.StoredForm.bindingsOn;
import static dev.tidings.kafka.internal.registry.StoredForm.mirrorsOf;
import static dev.tidings.kafka.internal.registry.StoredForm.offsetsOf;
import static dev.tidings.kafka.internal.registry.StoredForm.patternsOf;
import static dev.tidings.kafka.internal.registry.StoredForm.sizesOf;
import static dev.tidings.kafka.internal.registry.StoredForm.startsOf;
import static dev.tidings.kafka.internal.registry.StoredForm.unboundFrom;

import dev.tidings.internal.text.KeyPattern;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.StoredForm.Bound;
import dev.tidings.kafka.internal.registry.StoredForm.Gap;
import dev.tidings.kafka.internal.registry.StoredForm.Home;
import dev.tidings.kafka.internal.registry.StoredForm.Mark;
import dev.tidings.kafka.internal.registry.StoredForm.Offset;
import dev.tidings.kafka.internal.registry.StoredForm.Start;
import dev.tidings.kafka.internal.registry.StoredForm.Temporary;
import dev.tidings.kafka.internal.registry.StoredForm.TopicId;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The queues and bindings that all services share, as of the last {@link RegistryLog#refresh}. Thread-safe. */
public final class Registry {

    /** The owner of a temporary queue renews it so often. */
    public static final Duration RENEWAL = Duration.ofMinutes(1);

    private final RegistryLog log;

    /** @param isLast whether its member has left, and has delivered no record from the offset on */
    public record Copy(long offset, Instant time, boolean isLast) {}

    public Registry(RegistryLog log) {
        this.log = log;
    }

    /** Returns 0 if no number is recorded. */
    public int partitionsOf(Topic topic) {
        return Objects.requireNonNullElse(log.get(SIZES, TopicId.of(topic)), 0);
    }

    /** Records the partitions of new topics. Call it after a refresh. */
    public void addTopics(Collection<Topic> topics) {
        log.putAbsent(SIZES, topics.stream().collect(Collectors.toMap(TopicId::of, Topic::size)));
    }

    public void acceptPartitions(Topic topic) {
        log.put(SIZES, Map.of(TopicId.of(topic), topic.size()));
    }

    public Set<String> topics() {
        return log.keys(SIZES).stream().map(TopicId::name).collect(Collectors.toSet());
    }

    public boolean hasTopic(String name) {
        return !log.keys(sizesOf(name)).isEmpty();
    }

    /** Returns null if it is not recorded. */
    public @Nullable Home homeOf(String topic, String topicId) {
        return log.get(HOMES, new TopicId(topic, topicId));
    }

    public void setHome(Collection<Topic> topics, Home home) {
        var changed = new HashMap<TopicId, Home>();
        for (var topic : topics) {
            var known = homeOf(topic.name(), topic.id());
            if (known == null || !known.includes(home)) changed.put(TopicId.of(topic), home);
        }
        log.put(HOMES, changed);
    }

    /** Returns whether the topic with the former id is known to belong to another cluster. */
    public boolean isElsewhere(Topic topic, String formerId) {
        var former = homeOf(topic.name(), formerId);
        var current = homeOf(topic.name(), topic.id());
        return former != null && current != null && !former.includes(current) && !current.includes(former);
    }

    public boolean haveSameClusterId(Topic one, Topic other) {
        var first = homeOf(one.name(), one.id());
        var second = homeOf(other.name(), other.id());
        return first != null && second != null && first.cluster().equals(second.cluster());
    }

    public void mirrored(String queue, Topic topic) {
        log.put(mirrorsOf(queue), Map.of(topic.name(), topic.id()));
    }

    /** Returns the ids of deleted topics of the same name. */
    public List<String> formerIds(Topic topic) {
        return log.keys(sizesOf(topic.name())).stream()
                .filter(id -> !id.equals(topic.id()))
                .toList();
    }

    public void removeFormerIds(Topic topic) {
        remove(sizesOf(topic.name()), formerIds(topic));
    }

    public Set<String> queues() {
        return log.keys(QUEUES);
    }

    public boolean hasQueue(String queue) {
        return log.get(QUEUES, queue) != null;
    }

    public void addQueues(Collection<String> queues) {
        mark(QUEUES, queues);
    }

    public void addBindings(Collection<Topology.Binding> bindings) {
        mark(BINDINGS, bindings);
    }

    /** Returns the patterns of a queue by topic. */
    public Map<String, Set<String>> bindingsOf(String queue) {
        var patterns = new TreeMap<String, Set<String>>();
        for (var binding : log.keys(BINDINGS))
            if (binding.queue().equals(queue))
                patterns.computeIfAbsent(binding.exchange(), topic -> new TreeSet<>())
                        .add(binding.pattern());
        return patterns;
    }

    public boolean hasBinding(Topology.Binding binding) {
        return log.get(BINDINGS, binding) != null;
    }

    /** The start goes with the last pattern of a topic. It goes first, so that a second call can finish after a failure. */
    public void removeBinding(Topology.Binding binding) {
        var queue = binding.queue();
        var topic = binding.exchange();
        if (startedOn(queue, topic) != null
                && log.keys(patternsOf(queue, topic)).stream().allMatch(binding.pattern()::equals)) {
            mark(unboundFrom(queue), List.of(topic));
            removeStart(queue, topic);
        }
        remove(BINDINGS, List.of(binding));
    }

    /** Also removes the copies of the offsets. */
    private void removeStart(String queue, String topic) {
        var keys = log.storedKeys(offsetsOf(queue, topic));
        keys.add(startsOf(queue).keyOf(topic));
        keys.add(mirrorsOf(queue).keyOf(topic));
        log.remove(keys);
    }

    /** Removes the queue's own entry last, so that a second call can finish after a failure. */
    public void removeQueue(String queue, String ownTopic) {
        for (var topic : topicsOf(queue)) removeStart(queue, topic);
        for (var topic : log.keys(unboundFrom(queue))) removeStart(queue, topic);
        removeAll(unboundFrom(queue));
        remove(
                BINDINGS,
                log.keys(BINDINGS).stream()
                        .filter(each -> each.queue().equals(queue))
                        .toList());
        removeAll(StoredForm.lossesOf(queue));
        removeAll(sizesOf(ownTopic));
        log.remove(Set.of(COMPACTED.keyOf(queue), QUEUES.keyOf(queue)));
    }

    private <K> void mark(Section<K, Mark> section, Collection<K> keys) {
        log.putAbsent(section, keys.stream().collect(Collectors.toMap(key -> key, key -> Mark.SET)));
    }

    private <K> void remove(Section<K, ?> section, Collection<K> keys) {
        log.remove(keys.stream().map(section::keyOf).collect(Collectors.toSet()));
    }

    private void removeAll(Section<?, ?> section) {
        log.remove(log.storedKeys(section));
    }

    /** Returns the bound topics of a queue. Bindings count only once the start is recorded. */
    public Set<String> topicsOf(String queue) {
        return log.keys(startsOf(queue));
    }

    public boolean isBound(String queue, String topic, String routingKey) {
        return log.keys(patternsOf(queue, topic)).stream().anyMatch(pattern -> matches(pattern, routingKey));
    }

    /** Returns whether any queue gets such a message. */
    public boolean routes(String topic, String routingKey) {
        return patternsOn(topic).stream().anyMatch(pattern -> matches(pattern, routingKey));
    }

    /** Returns the patterns by which queues read a topic. */
    public List<String> patternsOn(String topic) {
        var lasting = log.keys(bindingsOn(topic)).stream().filter(binding -> startedOn(binding.owner(), topic) != null);
        var temporary = log.all(TEMPORARIES).values().stream()
                .filter(each -> !isOlder(each, RENEWAL.multipliedBy(3)))
                .flatMap(each -> each.bindings().stream())
                .filter(binding -> binding.owner().equals(topic));
        return Stream.concat(lasting, temporary)
                .map(binding -> binding.pattern())
                .toList();
    }

    public static boolean matches(String pattern, String routingKey) {
        return pattern.equals(routingKey) || new KeyPattern(pattern).matches(routingKey);
    }

    /** Returns the id that the topic had when the queue was bound; null if it is not bound. */
    public @Nullable String startedOn(String queue, String topic) {
        var start = log.get(startsOf(queue), topic);
        return start == null ? null : start.topicId();
    }

    /** @param offsets a partition without one is read from its first record */
    public void start(String queue, Topic topic, Map<TopicPartition, Long> offsets) {
        // Members copy their offsets once more when they drop a topic.
        if (wasUnbound(queue, topic)) removeAll(offsetsOf(queue, topic.name()));
        var first = topic.partitions().stream()
                .map(each -> offsets.getOrDefault(each, 0L))
                .toList();
        log.put(startsOf(queue), Map.of(topic.name(), new Start(topic.id(), first)));
    }

    private boolean wasUnbound(String queue, Topic topic) {
        return log.get(unboundFrom(queue), topic.name()) != null;
    }

    /**
     * Returns null unless the commit counts. A service may not delete commits, so they outlive their binding. After a new
     * start, they are stale until a member has committed again, which the copy shows.
     */
    public @Nullable Checkpoint checkpoint(
            String queue, Topic topic, int partition, @Nullable OffsetAndMetadata committed) {
        if (committed != null
                && Checkpoint.isOwn(committed)
                && wasUnbound(queue, topic)
                && !hasCopy(queue, topic, partition)) {
            log.refresh();
            if (!hasCopy(queue, topic, partition)) return null;
        }
        var checkpoint = Checkpoint.of(committed, topic);
        if (checkpoint != null || committed == null) return checkpoint;
        if (topic.id().equals(log.get(mirrorsOf(queue), topic.name()))) return Checkpoint.at(committed.offset());
        // The start may be the end of the topic, and nothing shows that the group has read so far.
        return hasCopy(queue, topic, partition) ? null : Checkpoint.at(0);
    }

    /** Returns where a group goes on. */
    public Checkpoint position(String queue, Topic topic, int partition, @Nullable OffsetAndMetadata committed) {
        var checkpoint = checkpoint(queue, topic, partition, committed);
        return checkpoint == null ? Checkpoint.at(fallback(queue, topic, partition)) : checkpoint;
    }

    /** Returns where a group without a committed offset goes on. */
    public long fallback(String queue, Topic topic, int partition) {
        var copy = offsetOf(queue, topic, partition);
        if (copy != null) return copy.offset();
        var start = log.get(startsOf(queue), topic.name());
        if (start == null || !start.topicId().equals(topic.id())) return 0;
        return partition < start.offsets().size() ? start.offsets().get(partition) : 0;
    }

    public boolean hasCopy(String queue, Topic topic, int partition) {
        return offsetOf(queue, topic, partition) != null;
    }

    private @Nullable Offset offsetOf(String queue, Topic topic, int partition) {
        var copy = log.get(offsetsOf(queue, topic.name()), partition);
        return copy != null && copy.topicId().equals(topic.id()) ? copy : null;
    }

    /** Copies a committed offset without waiting, because Kafka forgets those of a group without members. */
    public void copy(String queue, Topic topic, int partition, Copy copy) {
        log.writeLater(
                offsetsOf(queue, topic.name()),
                partition,
                new Offset(topic.id(), copy.offset(), copy.time(), copy.isLast()));
    }

    /** Returns null if no member has copied its offset, or only one of preview 4. */
    public @Nullable Copy copyOf(String queue, Topic topic, int partition) {
        var copy = offsetOf(queue, topic, partition);
        return copy == null || copy.time() == null ? null : new Copy(copy.offset(), copy.time(), copy.isLast());
    }

    /** Sets the copy of an offset, and waits until it is stored. */
    public void moveCopy(String queue, Topic topic, int partition, long offset) {
        log.put(offsetsOf(queue, topic.name()), Map.of(partition, new Offset(topic.id(), offset, null, false)));
    }

    /** @param count 0 if it is unknown */
    public void lost(String queue, TopicPartition partition, long offset, long count) {
        log.put(StoredForm.lossesOf(queue), Map.of(new Gap(partition, offset), count));
    }

    /** Returns the number of lost records in each gap; 0 if it is unknown. */
    public Map<Gap, Long> lossesOf(String queue) {
        return log.all(StoredForm.lossesOf(queue));
    }

    public void removeLosses(String queue, Set<Gap> gaps) {
        remove(StoredForm.lossesOf(queue), gaps);
    }

    /** Returns the topic for the messages to a temporary queue; null if the queue has ended. */
    public @Nullable String topicOfTemporary(String address) {
        var temporary = log.get(TEMPORARIES, address);
        return temporary == null ? null : temporary.topic();
    }

    /** Also removes the queues of processes that were killed long ago. */
    public void renewTemporary(String address, String topic, Set<Topology.Binding> bindings) {
        var bound = bindings.stream()
                .map(each -> new Bound(each.exchange(), each.pattern()))
                .toList();
        log.put(TEMPORARIES, Map.of(address, new Temporary(Instant.now(), topic, bound)));
        log.all(TEMPORARIES).forEach((other, temporary) -> {
            if (isOlder(temporary, Duration.ofDays(1))) endTemporary(other);
        });
    }

    public void endTemporary(String address) {
        log.writeLater(TEMPORARIES, address, null);
    }

    private static boolean isOlder(Temporary temporary, Duration age) {
        return temporary.renewedAt().plus(age).isBefore(Instant.now());
    }
}
