package dev.tidings.testkit.memory;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shared and exclusive locks, each until its transaction ends. Guarded by the database. */
final class MemorySharedLocks<K> {

    private final Map<K, List<Hold>> holds = new HashMap<>();

    private record Hold(MemoryTransaction owner, boolean isShared) {}

    /** Waits while another transaction has the exclusive lock. */
    void share(MemoryTransaction transaction, K key) throws SQLException {
        acquire(key, new Hold(transaction, true));
    }

    /** Waits while another transaction has any lock on the key. */
    void take(MemoryTransaction transaction, K key) throws SQLException {
        acquire(key, new Hold(transaction, false));
    }

    private void acquire(K key, Hold hold) throws SQLException {
        for (var other = blocker(key, hold); other != null; other = blocker(key, hold))
            hold.owner().waitFor(other);
        var all = holds.computeIfAbsent(key, none -> new ArrayList<>());
        all.add(hold);
        Runnable release = () -> {
            all.remove(hold);
            if (all.isEmpty()) holds.remove(key);
        };
        hold.owner().add(release, release);
    }

    private @Nullable MemoryTransaction blocker(K key, Hold wanted) {
        for (var held : holds.getOrDefault(key, List.of()))
            if (held.owner() != wanted.owner() && !(held.isShared() && wanted.isShared())) return held.owner();
        return null;
    }
}
