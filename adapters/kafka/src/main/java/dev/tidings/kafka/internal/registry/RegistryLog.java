package dev.tidings.kafka.internal.registry;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The entries of the registry, in the shared topic or in a table. Calls throw {@link KafkaException}. Thread-safe. */
public final class RegistryLog {

    private final RegistryTopic topic;
    private volatile RegistryPlace place;
    private volatile long readAt = System.nanoTime();

    public RegistryLog(RegistryTopic topic) {
        this.topic = topic;
        this.place = topic;
    }

    public RegistryTopic topic() {
        return topic;
    }

    /** Reads the place, and then uses it for all calls. */
    public void use(RegistryPlace next) {
        long began = System.nanoTime();
        next.refresh();
        place = next;
        readAt = began;
    }

    /** Returns whether other services see the entries, and this one sees theirs. */
    public boolean isShared() {
        return place instanceof RegistryTopic;
    }

    public <K, V> @Nullable V get(Section<K, V> section, K key) {
        return section.get(place.entries(), key);
    }

    public <K, V> Map<K, V> all(Section<K, V> section) {
        return section.allIn(place.entries());
    }

    <K> Set<K> keys(Section<K, ?> section) {
        return section.keysIn(place.entries());
    }

    /** Returns the keys for {@link #remove}. */
    Set<String> storedKeys(Section<?, ?> section) {
        return new HashSet<>(section.storedIn(place.entries()).keySet());
    }

    /** Reads all that was written before this call. */
    public void refresh() {
        long began = System.nanoTime();
        place.refresh();
        readAt = began;
    }

    /** Returns whether the last read began longer ago. */
    public boolean isOlderThan(Duration age) {
        return System.nanoTime() - readAt > age.toNanos();
    }

    /** Writes entries, and returns when they can be read here. */
    public <K, V> void put(Section<K, V> section, Map<K, V> entries) {
        if (!entries.isEmpty()) place.write(section.stored(entries), Set.of());
    }

    <K, V> void putAbsent(Section<K, V> section, Map<K, V> entries) {
        var absent = new HashMap<>(entries);
        absent.keySet().removeIf(key -> place.entries().containsKey(section.keyOf(key)));
        put(section, absent);
    }

    /** @see RegistryPlace#writeLater */
    <K, V> void writeLater(Section<K, V> section, K key, @Nullable V value) {
        place.writeLater(
                section.keyOf(key),
                value == null ? null : section.values().write().apply(value));
    }

    void remove(Set<String> keys) {
        place.write(Map.of(), keys);
    }

    public void close() {
        topic.close();
    }
}
