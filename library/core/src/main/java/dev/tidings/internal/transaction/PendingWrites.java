package dev.tidings.internal.transaction;

import dev.tidings.spi.store.PendingMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The messages of one transaction, and its other writes to Tidings' tables. Each has its {@linkplain
 * RollbackWatch#position() position}, so that a rollback can undo it. Not thread-safe.
 */
final class PendingWrites {
    private static final long COMMITTED = -1;

    private final List<Entry> waiting = new ArrayList<>();
    private final List<PendingMessage> stored = new ArrayList<>();
    private final TreeSet<Long> positions = new TreeSet<>();

    private record Entry(PendingMessage message, long position) {}

    /** Notes a call that publishes, schedules, cancels or appends. */
    void add(long position, List<PendingMessage> messages) {
        positions.add(position);
        for (var message : messages) waiting.add(new Entry(message, position));
    }

    boolean isEmpty() {
        return positions.isEmpty();
    }

    int waiting() {
        return waiting.size();
    }

    /** Returns the waiting messages, which count as stored from now on. */
    List<PendingMessage> takeWaiting() {
        var leaving = waiting.stream().map(Entry::message).toList();
        stored.addAll(leaving);
        waiting.clear();
        return leaving;
    }

    List<PendingMessage> stored() {
        return List.copyOf(stored);
    }

    void keepFirst(int messages) {
        if (waiting.size() > messages) waiting.subList(messages, waiting.size()).clear();
    }

    /** Returns whether there were writes since the mark. */
    boolean dropSince(long mark) {
        while (!waiting.isEmpty() && waiting.getLast().position() >= mark) waiting.removeLast();
        var undone = positions.tailSet(mark);
        boolean hadAny = !undone.isEmpty();
        undone.clear();
        return hadAny;
    }

    /** Protects the waiting messages from later rollbacks. */
    void rowsCommitted() {
        waiting.replaceAll(each -> new Entry(each.message(), COMMITTED));
    }
}
