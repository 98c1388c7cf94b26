package dev.tidings.kafka.internal.registry;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** A sorted map of texts, in the shared topic or in a table. Calls throw {@link KafkaException}. Thread-safe. */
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

    public @Nullable String get(String key) {
        return place.entries().get(key);
    }

    public Map<String, String> below(String words) {
        return below(words, place.entries());
    }

    /** Returns the entries whose keys begin with these words, by the rest of their keys. */
    static Map<String, String> below(String words, NavigableMap<String, String> entries) {
        var found = new LinkedHashMap<String, String>();
        entries.subMap(words + " ", words + "!")
                .forEach((key, value) -> found.put(key.substring(words.length() + 1), value));
        return found;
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
    public void put(Map<String, String> more) {
        if (!more.isEmpty()) place.write(more, Set.of());
    }

    void remove(Set<String> keys) {
        place.write(Map.of(), keys);
    }

    /** @see RegistryPlace#writeLater */
    void writeLater(String key, @Nullable String value) {
        place.writeLater(key, value);
    }

    public void close() {
        topic.close();
    }
}
