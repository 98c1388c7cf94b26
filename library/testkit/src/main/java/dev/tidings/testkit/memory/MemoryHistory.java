package dev.tidings.testkit.memory;

import dev.tidings.internal.store.MessageHistory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** The history of messages, in memory. It forgets nothing, because tests are short. Guarded by itself. */
final class MemoryHistory implements MessageHistory {

    private final List<Entry> entries = new ArrayList<>();

    @Override
    public synchronized void add(List<Entry> more) {
        entries.addAll(more);
    }

    @Override
    public synchronized List<Entry> find(Collection<String> ids, int limit) {
        return entries.stream()
                .filter(entry -> isOneOf(entry, ids))
                .sorted(Comparator.comparing(Entry::at))
                .limit(limit)
                .toList();
    }

    private static boolean isOneOf(Entry entry, Collection<String> ids) {
        return ids.contains(entry.messageId())
                || (entry.correlationId() != null && ids.contains(entry.correlationId()))
                || (entry.subject() != null && ids.contains(entry.subject()));
    }

    @Override
    public void forget() {}
}
