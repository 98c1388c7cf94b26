package dev.tidings.testkit.memory;

import dev.tidings.Pauses;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Paused subscriptions, in memory. Guarded by itself. */
final class MemoryPauses implements Pauses {

    private final MemoryDatabase database;
    private final SortedMap<String, Pause> pauses = new TreeMap<>();

    MemoryPauses(MemoryDatabase database) {
        this.database = database;
    }

    private record Row(String queue, String why, Instant since) implements Pause {}

    @Override
    public synchronized List<Pause> list() {
        return List.copyOf(pauses.values());
    }

    @Override
    public synchronized boolean pause(String queue, String why) {
        return pauses.putIfAbsent(queue, new Row(queue, why, database.now())) == null;
    }

    @Override
    public synchronized boolean resume(String queue) {
        return pauses.remove(queue) != null;
    }
}
