package dev.tidings.kafka.internal.registry;

import static dev.tidings.kafka.internal.registry.StoredForm.ORIGINALS;

import dev.tidings.kafka.internal.client.Layout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The part of the {@link Registry} in a service's table. For each queue, the row {@code original QUEUE} says where its
 * entries count: {@code here}, or in the shared topic with this id, of which the table has a copy.
 */
public record OwnEntries(RegistryTable table, Layout layout) {

    private static final String HERE = "here";

    /** Returns the queues whose entries no shared topic has. */
    public Set<String> unshared() {
        return queuesWhere(HERE::equals);
    }

    public Set<String> shared() {
        return queuesWhere(original -> !original.equals(HERE));
    }

    /** Returns the queues that have not last used this shared topic. */
    public Set<String> newTo(String topicId) {
        return queuesWhere(original -> !original.equals(topicId));
    }

    private Set<String> queuesWhere(Predicate<String> isOriginal) {
        var originals = ORIGINALS.allIn(table.entries());
        originals.values().removeIf(isOriginal.negate());
        return new HashSet<>(originals.keySet());
    }

    public void keepHere(Set<String> queues) {
        mark(queues, HERE);
    }

    /** The table wins, because it goes with the inbox, and a mirror of the topic can be behind. */
    public void share(Set<String> queues, RegistryTopic topic, String topicId) {
        if (queues.isEmpty()) return;
        topic.refresh();
        var entries = sizes(queues, table.entries());
        entries.keySet().removeAll(topic.entries().keySet()); // other services publish by them
        entries.putAll(about(queues, table.entries()));
        topic.write(entries, Set.of());
        mark(queues, topicId);
    }

    private void mark(Set<String> queues, String original) {
        var marks = new HashMap<String, String>();
        for (var queue : queues) marks.put(ORIGINALS.keyOf(queue), original);
        change(marks, Set.of());
    }

    /** Copies the entries of these queues, and of all earlier ones, unless they now use another place. */
    public void copy(Set<String> declared, RegistryTopic topic, String topicId) {
        var queues = queuesWhere(topicId::equals);
        queues.addAll(declared);
        queues.removeAll(newTo(topicId));
        var wanted = about(queues, topic.entries());
        wanted.putAll(sizes(queues, topic.entries()));
        var removed = new HashSet<>(about(queues, table.entries()).keySet());
        for (var queue : queues)
            if (declared.contains(queue) || wanted.containsKey(StoredForm.QUEUES.keyOf(queue)))
                wanted.put(ORIGINALS.keyOf(queue), topicId);
            else removed.add(ORIGINALS.keyOf(queue));
        removed.removeAll(wanted.keySet());
        change(wanted, removed);
    }

    private void change(Map<String, String> wanted, Set<String> removed) {
        var changed = new HashMap<>(wanted);
        changed.entrySet().removeAll(table.entries().entrySet());
        if (!changed.isEmpty() || !removed.isEmpty()) table.write(changed, removed);
    }

    /** Replaces what the entries of a shared topic say about the unshared queues. */
    public void layOver(NavigableMap<String, String> entries) {
        var queues = unshared();
        about(queues, entries).keySet().forEach(entries::remove);
        entries.putAll(about(queues, table.entries()));
    }

    /** Returns the numbers of partitions by which the backlog of these queues was placed. */
    private static Map<String, String> sizes(Set<String> queues, NavigableMap<String, String> entries) {
        var found = new TreeMap<String, String>();
        for (var queue : queues)
            for (var topic : StoredForm.startsOf(queue).keysIn(entries))
                for (var section : List.of(StoredForm.sizesOf(topic), StoredForm.formerSizesOf(topic)))
                    found.putAll(section.storedIn(entries));
        return found;
    }

    private Map<String, String> about(Set<String> queues, NavigableMap<String, String> entries) {
        var ownTopics = queues.stream().map(layout::topicOf).collect(Collectors.toSet());
        var topics = new HashSet<>(ownTopics);
        for (var queue : queues) topics.addAll(StoredForm.startsOf(queue).keysIn(entries));
        var found = new TreeMap<String, String>();
        entries.forEach((key, value) -> {
            if (StoredForm.isAbout(key, queues, ownTopics, topics)) found.put(key, value);
        });
        return found;
    }
}
