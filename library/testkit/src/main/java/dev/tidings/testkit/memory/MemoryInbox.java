package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;

import dev.tidings.Message;
import dev.tidings.internal.inbox.MessageIdentity;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An inbox in memory. Guarded by the database. */
final class MemoryInbox implements Inbox {

    private final MemoryDatabase database;
    private final MemoryUnhandled unhandled;
    private final Map<MessageIdentity, MemoryTransaction> uncommitted = new HashMap<>();
    private final Map<MessageIdentity, Entry> handled;
    private final Map<String, Instant> progress = new HashMap<>();
    private final Map<InboxKey, String> marked = new LinkedHashMap<>();
    private Instant forgottenBefore = Instant.MIN;

    /** The copy that took effect, and when it did. */
    record Entry(InboxKey key, Instant at, Note note) {}

    MemoryInbox(MemoryDatabase database, MemoryUnhandled unhandled, Map<MessageIdentity, Entry> handled) {
        this.database = database;
        this.unhandled = unhandled;
        this.handled = handled;
    }

    @Override
    public List<DeduplicationResult> look(List<Sought> messages) {
        database.lock();
        try {
            return messages.stream().map(this::look).toList();
        } finally {
            database.unlock();
        }
    }

    private DeduplicationResult look(Sought message) {
        var key = message.key();
        var subject = message.subject();
        if (handled.containsKey(MessageIdentity.of(key))) return DeduplicationResult.SEEN;
        if (unhandled.isWaiting(key)) return DeduplicationResult.WAITING;
        if (hasTime(key) && key.time().isBefore(forgottenBefore)) return DeduplicationResult.FORGOTTEN;
        return subject != null && unhandled.isBlocked(key.consumer(), subject)
                ? DeduplicationResult.BLOCKED
                : DeduplicationResult.UNSEEN;
    }

    @Override
    public boolean add(Connection connection, List<InboxKey> keys, Map<String, Note> notes) throws SQLException {
        // Sorted, so that two transactions with the same messages never wait for each other.
        var ordered = keys.stream()
                .sorted(comparing(InboxKey::consumer)
                        .thenComparing(InboxKey::source)
                        .thenComparing(InboxKey::id))
                .toList();
        return MemoryConnection.write(database, connection, transaction -> {
            boolean allNew = true;
            for (var key : ordered) {
                var note = Note.of(key, notes);
                allNew &= add(transaction, key, note);
                var mark = note.mark();
                if (mark != null) transaction.add(() -> marked.putIfAbsent(key, mark));
            }
            return allNew;
        });
    }

    private boolean add(MemoryTransaction transaction, InboxKey key, Note note) throws SQLException {
        var identity = MessageIdentity.of(key);
        var other = uncommitted.get(identity);
        while (other != null && other != transaction) {
            transaction.waitFor(other);
            other = uncommitted.get(identity);
        }
        if (other != null || handled.containsKey(identity)) return false;
        uncommitted.put(identity, transaction);
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {
                uncommitted.remove(identity);
                handled.put(identity, new Entry(key, database.now(), note));
            }

            @Override
            public void rollBack() {
                uncommitted.remove(identity);
            }
        });
        return true;
    }

    @Override
    public List<Marked> markedWith(String consumer, Collection<String> origins) {
        return database.guarded(() -> marked.entrySet().stream()
                .filter(each -> each.getKey().consumer().equals(consumer)
                        && origins.stream().anyMatch(each.getValue()::startsWith))
                .map(each -> new Marked(
                        each.getKey().source().toString(), each.getKey().id(), each.getValue()))
                .toList());
    }

    @Override
    public boolean hasNamedRuns(String consumer) {
        return database.guarded(() -> marked.entrySet().stream()
                .anyMatch(each -> each.getKey().consumer().equals(consumer)
                        && each.getValue().length() > RunMark.LENGTH));
    }

    @Override
    public List<Long> contentsOf(InboxKey key) {
        return database.guarded(() -> {
            var known = handled.get(MessageIdentity.of(key));
            var content = known == null ? null : known.note().content();
            return content == null ? List.<Long>of() : List.of(content);
        });
    }

    /** Lets the inbox forget without regard to a queue that is gone. */
    void retire(String consumer) {
        progress.remove(consumer);
    }

    @Override
    public void keep(Map<String, Instant> newest, Duration retention) {
        database.lock();
        try {
            var now = database.now();
            newest.forEach(
                    (consumer, time) -> progress.merge(consumer, time.isBefore(now) ? time : now, MemoryInbox::later));
            purgeDiscarded(now.minus(retention));
            if (progress.isEmpty()) {
                if (forgottenBefore.equals(Instant.MIN))
                    forgottenBefore = now.truncatedTo(ChronoUnit.DAYS).minus(retention);
                return;
            }
            forgottenBefore =
                    later(forgottenBefore, Collections.min(progress.values()).minus(retention));
            // For a message without a time, the time of its handling counts.
            var untold = now.minus(retention);
            handled.values()
                    .removeIf(each -> each.note().isUntimed()
                            ? each.at().plus(Note.UNTIMED_LASTS).isBefore(untold)
                            : hasTime(each.key())
                                    ? each.key().time().isBefore(forgottenBefore)
                                    : each.at().isBefore(untold));
            marked.keySet().removeIf(key -> !handled.containsKey(MessageIdentity.of(key)));
        } finally {
            database.unlock();
        }
    }

    /** Deletes old records of discarded messages. A record stays while the inbox would treat a copy as new. */
    private void purgeDiscarded(Instant before) {
        unhandled.purgeDiscarded(before, row -> {
            var key = row.message.key();
            return key == null
                    || !hasTime(key)
                    || progress.isEmpty()
                    || key.time().isBefore(forgottenBefore);
        });
    }

    private static boolean hasTime(InboxKey key) {
        return key.time().isAfter(Message.UNKNOWN_TIME);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
