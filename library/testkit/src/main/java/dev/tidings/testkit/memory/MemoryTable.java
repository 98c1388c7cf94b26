package dev.tidings.testkit.memory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rows under read committed: a transaction sees the committed rows and its own. Writers lock their rows themselves.
 * Guarded by the database.
 */
final class MemoryTable<K, V> {

    private final Map<K, V> committed = new LinkedHashMap<>();
    private final Map<MemoryTransaction, Map<K, V>> uncommitted = new HashMap<>();

    @Nullable
    V get(MemoryTransaction transaction, K key) {
        var own = uncommitted.getOrDefault(transaction, Map.of()).get(key);
        return own == null ? committed.get(key) : own;
    }

    Stream<V> rows(MemoryTransaction transaction) {
        var own = uncommitted.getOrDefault(transaction, Map.of());
        var others = committed.entrySet().stream().filter(row -> !own.containsKey(row.getKey()));
        return Stream.concat(others.map(Map.Entry::getValue), own.values().stream());
    }

    void put(MemoryTransaction transaction, K key, V row) {
        var own = uncommitted.computeIfAbsent(transaction, none -> new LinkedHashMap<>());
        var before = own.put(key, row);
        transaction.add(
                () -> {
                    committed.put(key, row);
                    uncommitted.remove(transaction);
                },
                () -> {
                    if (before == null) own.remove(key);
                    else own.put(key, before);
                    if (own.isEmpty()) uncommitted.remove(transaction);
                });
    }

    /** Returns the committed rows. A change of this map takes effect at once. */
    Map<K, V> committed() {
        return committed;
    }
}
