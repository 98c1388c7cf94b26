package dev.tidings.kafka.internal.registry;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one kind whose keys begin with the same words. It converts the rest of a key and the value. Only
 * {@link StoredForm} creates sections. Immutable.
 */
public record Section<K, V>(String words, Form<K> keys, Form<V> values) {

    /** The text of a value. */
    public record Form<T>(Function<String, T> read, Function<T, String> write) {}

    String keyOf(K key) {
        return words + " " + keys.write().apply(key);
    }

    @Nullable
    V get(NavigableMap<String, String> entries, K key) {
        var value = entries.get(keyOf(key));
        return value == null ? null : values.read().apply(value);
    }

    Map<String, String> stored(Map<K, V> entries) {
        var stored = new HashMap<String, String>();
        entries.forEach((key, value) -> stored.put(keyOf(key), values.write().apply(value)));
        return stored;
    }

    SortedMap<String, String> storedIn(NavigableMap<String, String> entries) {
        return entries.subMap(words + " ", words + "!");
    }

    Set<K> keysIn(NavigableMap<String, String> entries) {
        var found = new LinkedHashSet<K>();
        for (var key : storedIn(entries).keySet()) found.add(restOf(key));
        return found;
    }

    Map<K, V> allIn(NavigableMap<String, String> entries) {
        var found = new LinkedHashMap<K, V>();
        storedIn(entries)
                .forEach((key, value) -> found.put(restOf(key), values.read().apply(value)));
        return found;
    }

    private K restOf(String key) {
        return keys.read().apply(key.substring(words.length() + 1));
    }
}
