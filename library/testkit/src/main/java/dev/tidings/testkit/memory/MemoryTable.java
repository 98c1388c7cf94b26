package dev.tidings.testkit.memory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rows under read committed: a transaction sees the committed rows and its own. Writers lock their rows themselves.
 * Guarded by the database.
 */
final class MemoryTable<K, V> {

    private final Map<K, V> committed = new LinkedHashMap<>();
    /** An empty value stands for a deleted row. */
    private final Map<MemoryTransaction, Map<K, Optional<V>>> uncommitted = new HashMap<>();

    @Nullable
    V get(MemoryTransaction transaction, K key) {
        return uncommitted
                .getOrDefault(transaction, Map.of())
                .getOrDefault(key, Optional.ofNullable(committed.get(key)))
                .orElse(null);
    }

    Stream<V> rows(MemoryTransaction transaction) {
        var own = uncommitted.getOrDefault(transaction, Map.of());
        var others = committed.entrySet().stream().filter(row -> !own.containsKey(row.getKey()));
        return Stream.concat(
                others.map(Map.Entry::getValue), own.values().stream().flatMap(Optional::stream));
    }

    void put(MemoryTransaction transaction, K key, V row) {
        write(transaction, key, Optional.of(row));
    }

    void remove(MemoryTransaction transaction, K key) {
        write(transaction, key, Optional.empty());
    }

    private void write(MemoryTransaction transaction, K key, Optional<V> row) {
        var own = uncommitted.computeIfAbsent(transaction, none -> new LinkedHashMap<>());
        var before = Optional.ofNullable(own.put(key, row));
        transaction.add(
                () -> {
                    row.ifPresentOrElse(value -> committed.put(key, value), () -> committed.remove(key));
                    uncommitted.remove(transaction);
                },
                () -> {
                    before.ifPresentOrElse(former -> own.put(key, former), () -> own.remove(key));
                    if (own.isEmpty()) uncommitted.remove(transaction);
                });
    }

    /** Returns the committed rows. A change of this map takes effect at once. */
    Map<K, V> committed() {
        return committed;
    }
}
