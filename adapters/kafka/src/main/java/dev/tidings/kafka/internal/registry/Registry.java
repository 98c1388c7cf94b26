package dev.tidings.kafka.internal.registry;

import dev.tidings.internal.text.KeyPattern;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The queues and bindings that all services share, as of the last {@link RegistryLog#refresh}. Thread-safe.
 *
 * <p>Keys and values are words with spaces between them. Releases share this format, and ignore unknown keys:
 *
 * <pre>
 * topic TOPIC TOPIC-ID                        the number of partitions that publishers use
 * home TOPIC TOPIC-ID                         the id of its cluster, and that of the shared topic if one is used
 * queue QUEUE
 * binding TOPIC QUEUE PATTERN
 * start QUEUE TOPIC                           TOPIC-ID, and the first offset of each partition
 * offset QUEUE TOPIC PARTITION                TOPIC-ID, a copy of the committed offset, its time, and "last" or "open"
 * offset QUEUE TOPIC PARTITION bookmark       TOPIC-ID, an offset, and the time and the checksum of the record before it
 * mirrored QUEUE TOPIC                        TOPIC-ID; the commits for the original topic count there
 * unbound QUEUE TOPIC                         the group may have commits from a former start
 * lost QUEUE TOPIC PARTITION OFFSET           the number of lost records, 0 if unknown
 * temporary ADDRESS                           the time of renewal, the topic for replies, and pairs of TOPIC PATTERN
 * </pre>
 *
 * <p>{@code Growth}, {@code KeyTypes} and {@code Compaction} describe their own entries.
 */
public final class Registry {
    /** The owner of a temporary queue renews it so often. */
    public static final Duration RENEWAL = Duration.ofMinutes(1);

    private final RegistryLog log;

    /** @param offset of the first lost record; -1 if the topic was deleted and created again */
    public record Gap(TopicPartition partition, long offset) {}

    /** @param isLast whether its member has left, and has delivered no record from the offset on */
    public record Copy(long offset, Instant time, boolean isLast) {}

    public Registry(RegistryLog log) {
        this.log = log;
    }

    /** Returns 0 if no number is recorded. */
    public int partitionsOf(Topic topic) {
        var recorded = log.get(key("topic", topic.name(), topic.id()));
        return recorded == null ? 0 : Integer.parseInt(recorded);
    }

    /** Records the partitions of new topics. Call it after a refresh. */
    public void addTopics(Collection<Topic> topics) {
        putAbsent(topics.stream()
                .collect(Collectors.toMap(
                        topic -> key("topic", topic.name(), topic.id()), topic -> Integer.toString(topic.size()))));
    }

    public void acceptPartitions(Topic topic) {
        log.put(Map.of(key("topic", topic.name(), topic.id()), Integer.toString(topic.size())));
    }

    public Set<String> topics() {
        return log.below("topic").keySet().stream()
                .map(key -> words(key).getFirst())
                .collect(Collectors.toSet());
    }

    public boolean hasTopic(String name) {
        return !log.below(key("topic", name)).isEmpty();
    }

    /** Returns null if it is not recorded. */
    public @Nullable String homeOf(String topic, String topicId) {
        return log.get(key("home", topic, topicId));
    }

    public void setHome(Collection<Topic> topics, String home) {
        log.put(topics.stream()
                .filter(topic ->
                        !String.valueOf(homeOf(topic.name(), topic.id())).startsWith(home))
                .collect(Collectors.toMap(topic -> key("home", topic.name(), topic.id()), topic -> home)));
    }

    /** Returns whether the topic with the former id is known to belong to another cluster. */
    public boolean isElsewhere(Topic topic, String formerId) {
        var former = homeOf(topic.name(), formerId);
        var current = homeOf(topic.name(), topic.id());
        return former != null && current != null && !former.startsWith(current) && !current.startsWith(former);
    }

    public boolean haveSameClusterId(Topic one, Topic other) {
        var home = homeOf(one.name(), one.id());
        return home != null
                && String.valueOf(homeOf(other.name(), other.id()))
                        .startsWith(words(home).getFirst() + " ");
    }

    public void mirrored(String queue, Topic topic) {
        log.put(Map.of(key("mirrored", queue, topic.name()), topic.id()));
    }

    /** Returns the ids of deleted topics of the same name. */
    public List<String> formerIds(Topic topic) {
        return log.below(key("topic", topic.name())).keySet().stream()
                .filter(id -> !id.equals(topic.id()))
                .toList();
    }

    public void removeFormerIds(Topic topic) {
        remove(formerIds(topic).stream().map(id -> key("topic", topic.name(), id)));
    }

    public Set<String> queues() {
        return log.below("queue").keySet();
    }

    public boolean hasQueue(String queue) {
        return log.get(key("queue", queue)) != null;
    }

    public void addQueues(Collection<String> queues) {
        putAbsent(queues.stream().collect(Collectors.toMap(queue -> key("queue", queue), queue -> "")));
    }

    public void addBindings(Collection<Topology.Binding> bindings) {
        putAbsent(bindings.stream()
                .collect(Collectors.toMap(
                        each -> key("binding", each.exchange(), each.queue(), each.pattern()), each -> "")));
    }

    /** Returns the patterns of a queue by topic. */
    public Map<String, Set<String>> bindingsOf(String queue) {
        var patterns = new TreeMap<String, Set<String>>();
        for (var binding : log.below("binding").keySet()) {
            var words = binding.split(" ", 3);
            if (words.length == 3 && words[1].equals(queue))
                patterns.computeIfAbsent(words[0], topic -> new TreeSet<>()).add(words[2]);
        }
        return patterns;
    }

    public boolean hasBinding(Topology.Binding binding) {
        return log.get(key("binding", binding.exchange(), binding.queue(), binding.pattern())) != null;
    }

    /** The start goes with the last pattern of a topic. It goes first, so that a second call can finish after a failure. */
    public void removeBinding(Topology.Binding binding) {
        var queue = binding.queue();
        var topic = binding.exchange();
        var patterns = bindingsOf(queue).getOrDefault(topic, Set.of());
        if (startedOn(queue, topic) != null && patterns.stream().allMatch(binding.pattern()::equals)) {
            putAbsent(Map.of(key("unbound", queue, topic), ""));
            removeStart(queue, topic);
        }
        remove(Stream.of(key("binding", binding.exchange(), binding.queue(), binding.pattern())));
    }

    /** Also removes the copies of the offsets. */
    private void removeStart(String queue, String topic) {
        remove(Stream.concat(
                Stream.of(key("start", queue, topic), key("mirrored", queue, topic)),
                keysBelow("offset", queue, topic)));
    }

    /** Removes the queue's own entry last, so that a second call can finish after a failure. */
    public void removeQueue(String queue, String ownTopic) {
        for (var topic : topicsOf(queue)) removeStart(queue, topic);
        for (var topic : log.below(key("unbound", queue)).keySet()) removeStart(queue, topic);
        remove(keysBelow("unbound", queue));
        remove(bindingsOf(queue).keySet().stream().flatMap(topic -> keysBelow("binding", topic, queue)));
        remove(Stream.concat(keysBelow("lost", queue), keysBelow("topic", ownTopic)));
        remove(Stream.of(key("compacted", queue), key("queue", queue)));
    }

    private Stream<String> keysBelow(Object... words) {
        var first = key(words);
        return log.below(first).keySet().stream().map(rest -> key(first, rest));
    }

    private void remove(Stream<String> keys) {
        log.remove(keys.collect(Collectors.toSet()));
    }

    private void putAbsent(Map<String, String> entries) {
        var absent = new HashMap<>(entries);
        absent.keySet().removeIf(key -> log.get(key) != null);
        log.put(absent);
    }

    /** Returns the bound topics of a queue. Bindings count only once the start is recorded. */
    public Set<String> topicsOf(String queue) {
        return log.below(key("start", queue)).keySet();
    }

    public boolean isBound(String queue, String topic, String routingKey) {
        return log.below(key("binding", topic, queue)).keySet().stream()
                .anyMatch(pattern -> matches(pattern, routingKey));
    }

    /** Returns whether any queue gets such a message. */
    public boolean routes(String topic, String routingKey) {
        for (var binding : log.below(key("binding", topic)).keySet()) {
            var words = words(binding);
            if (matches(words.getLast(), routingKey) && startedOn(words.getFirst(), topic) != null) return true;
        }
        for (var temporary : log.below("temporary").values()) {
            var words = words(temporary);
            if (isOlder(temporary, RENEWAL.multipliedBy(3))) continue;
            for (int i = 2; i + 1 < words.size(); i += 2)
                if (words.get(i).equals(topic) && matches(words.get(i + 1), routingKey)) return true;
        }
        return false;
    }

    public static boolean matches(String pattern, String routingKey) {
        return pattern.equals(routingKey) || new KeyPattern(pattern).matches(routingKey);
    }

    /** Returns the id that the topic had when the queue was bound; null if it is not bound. */
    public @Nullable String startedOn(String queue, String topic) {
        var start = log.get(key("start", queue, topic));
        return start == null ? null : words(start).getFirst();
    }

    /** @param offsets a partition without one is read from its first record */
    public void start(String queue, Topic topic, Map<TopicPartition, Long> offsets) {
        // Members copy their offsets once more when they drop a topic.
        if (wasUnbound(queue, topic)) remove(keysBelow("offset", queue, topic.name()));
        var value = new StringBuilder(topic.id());
        for (var partition : topic.partitions()) value.append(' ').append(offsets.getOrDefault(partition, 0L));
        log.put(Map.of(key("start", queue, topic.name()), value.toString()));
    }

    private boolean wasUnbound(String queue, Topic topic) {
        return log.get(key("unbound", queue, topic.name())) != null;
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
        if (topic.id().equals(log.get(key("mirrored", queue, topic.name())))) return Checkpoint.at(committed.offset());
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
        var copy = offsetsIn(key("offset", queue, topic.name(), partition), topic);
        if (!copy.isEmpty()) return Long.parseLong(copy.getFirst());
        var start = offsetsIn(key("start", queue, topic.name()), topic);
        return partition < start.size() ? Long.parseLong(start.get(partition)) : 0;
    }

    public boolean hasCopy(String queue, Topic topic, int partition) {
        return !offsetsIn(key("offset", queue, topic.name(), partition), topic).isEmpty();
    }

    private List<String> offsetsIn(String key, Topic topic) {
        var words = words(Objects.requireNonNullElse(log.get(key), ""));
        return words.getFirst().equals(topic.id()) ? words.subList(1, words.size()) : List.of();
    }

    /** Copies a committed offset without waiting, because Kafka forgets those of a group without members. */
    public void copy(String queue, Topic topic, int partition, Copy copy) {
        log.writeLater(
                key("offset", queue, topic.name(), partition),
                key(topic.id(), copy.offset(), copy.time(), copy.isLast() ? "last" : "open"));
    }

    /** Returns null if no member has copied its offset, or only one of preview 4. */
    public @Nullable Copy copyOf(String queue, Topic topic, int partition) {
        var words = offsetsIn(key("offset", queue, topic.name(), partition), topic);
        if (words.size() < 3) return null;
        return new Copy(
                Long.parseLong(words.get(0)),
                Instant.parse(words.get(1)),
                words.get(2).equals("last"));
    }

    /** Sets the copy of an offset, and waits until it is stored. */
    public void moveCopy(String queue, Topic topic, int partition, long offset) {
        log.put(Map.of(key("offset", queue, topic.name(), partition), key(topic.id(), offset)));
    }

    /** @param count 0 if it is unknown */
    public void lost(String queue, TopicPartition partition, long offset, long count) {
        log.put(Map.of(key("lost", queue, partition.topic(), partition.partition(), offset), Long.toString(count)));
    }

    /** Returns the number of lost records in each gap; 0 if it is unknown. */
    public Map<Gap, Long> lossesOf(String queue) {
        var losses = new HashMap<Gap, Long>();
        log.below(key("lost", queue)).forEach((key, count) -> {
            var words = words(key);
            var partition = new TopicPartition(words.get(0), Integer.parseInt(words.get(1)));
            losses.put(new Gap(partition, Long.parseLong(words.get(2))), Long.parseLong(count));
        });
        return losses;
    }

    public void removeLosses(String queue, Set<Gap> gaps) {
        remove(gaps.stream()
                .map(gap -> key(
                        "lost", queue, gap.partition().topic(), gap.partition().partition(), gap.offset())));
    }

    /** Returns the topic for the messages to a temporary queue; null if the queue has ended. */
    public @Nullable String topicOfTemporary(String address) {
        var temporary = log.get(key("temporary", address));
        return temporary == null ? null : words(temporary).get(1);
    }

    /** Also removes the queues of processes that were killed long ago. */
    public void renewTemporary(String address, String topic, Set<Topology.Binding> bindings) {
        var value = new StringBuilder(key(Instant.now(), topic));
        for (var binding : bindings) value.append(' ').append(key(binding.exchange(), binding.pattern()));
        log.put(Map.of(key("temporary", address), value.toString()));
        log.below("temporary").forEach((other, temporary) -> {
            if (isOlder(temporary, Duration.ofDays(1))) endTemporary(other);
        });
    }

    public void endTemporary(String address) {
        log.writeLater(key("temporary", address), null);
    }

    private static boolean isOlder(String temporary, Duration age) {
        return Instant.parse(words(temporary).getFirst()).plus(age).isBefore(Instant.now());
    }

    private static String key(Object... words) {
        var key = new StringJoiner(" ");
        for (var word : words) key.add(word.toString());
        return key.toString();
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }
}
