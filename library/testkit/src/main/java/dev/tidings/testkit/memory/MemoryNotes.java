package dev.tidings.testkit.memory;

import dev.tidings.internal.broker.BrokerNotes;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The notes on a service's queues, in memory. */
final class MemoryNotes implements BrokerNotes {

    private final Map<String, String> notes = new HashMap<>(); // guarded by this

    @Override
    public synchronized Map<String, String> read() {
        return Map.copyOf(notes);
    }

    @Override
    public synchronized void write(Map<String, String> changed, Set<String> removed) {
        notes.keySet().removeAll(removed);
        notes.putAll(changed);
    }
}
