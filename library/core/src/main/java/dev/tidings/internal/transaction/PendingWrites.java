package dev.tidings.internal.transaction;

import dev.tidings.Message;
import dev.tidings.internal.publish.MessageFactory.Routed;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one transaction, and its other writes to Tidings' tables. Each has its {@linkplain
 * RollbackWatch#position() position}, so that a rollback can undo it. Not thread-safe.
 */
final class PendingWrites {

    /** An older cause hints at a backlog. The relay's batches work that off faster, and add little to such an age. */
    private static final Duration LATE_AFTER = Duration.ofMillis(250);

    private static final long COMMITTED = -1;

    private final List<Entry> waiting = new ArrayList<>();
    private final List<PublishStrategy.Stored> stored = new ArrayList<>();
    private final Set<OutgoingMessage> withNewIds = Collections.newSetFromMap(new IdentityHashMap<>(2));
    private final TreeSet<Long> positions = new TreeSet<>();
    private boolean isLate;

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

    void note(Routed<?> routed, PendingMessage encoded) {
        if (routed.hasNewId()) withNewIds.add(encoded.message());
        var message = routed.message();
        if (message.causationId() != null)
            isLate = isLate
                    || isLongBefore(message.causationId(), message)
                    || isLongBefore(message.correlationId(), message);
    }

    private static boolean isLongBefore(@Nullable String id, Message<?> message) {
        var made = id == null ? null : TimeOrderedIds.timeOf(id);
        var now = message.time();
        return made != null && now != null && made.plus(LATE_AFTER).isBefore(now);
    }

    void store(PublishStrategy strategy, Supplier<Connection> connection) {
        stored.add(strategy.store(takeWaiting(), connection));
    }

    /** Stores the messages of a transaction for which {@link #ended} is sure to follow. */
    void storeToSend(PublishStrategy strategy, Supplier<Connection> connection, boolean hasCallbacks) {
        var commit = new PublishStrategy.Commit(each -> withNewIds.contains(each.message()), isLate, hasCallbacks);
        stored.add(strategy.storeToSend(takeWaiting(), commit, connection));
    }

    private List<PendingMessage> takeWaiting() {
        var leaving = waiting.stream().map(Entry::message).toList();
        waiting.clear();
        return leaving;
    }

    void ended(boolean hasCommitted) {
        for (var each : stored) each.ended(hasCommitted);
        stored.clear();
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
