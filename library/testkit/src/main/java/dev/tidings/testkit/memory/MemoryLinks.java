package dev.tidings.testkit.memory;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.PendingMessage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The links of an outbox in memory, by the rules of {@code outbox_link_event} in PostgreSQL. Guarded by the database. */
final class MemoryLinks {

    private static final Duration RETENTION = Duration.ofDays(8);
    private static final Duration RETENTION_OF_NEW_ID = Duration.ofHours(1);

    private final MemoryDatabase database;
    private final MemoryLocks<Key> locks = new MemoryLocks<>();
    private final MemoryTable<Key, Row> links = new MemoryTable<>();

    private record Row(EventLink link, Instant expiresAt) {}

    /** @param event empty for the subject's last link */
    private record Key(String source, String subject, String event) {

        static Key of(PendingMessage message) {
            return new Key(
                    String.valueOf(message.message().properties().appId()), requireNonNull(message.subject()), "");
        }
    }

    MemoryLinks(MemoryDatabase database) {
        this.database = database;
    }

    void lockSubjects(MemoryTransaction transaction, Stream<PendingMessage> messages) throws SQLException {
        var keys = messages.map(Key::of)
                .sorted(Comparator.comparing(Key::source).thenComparing(Key::subject))
                .toList();
        for (var key : keys) locks.take(transaction, key);
    }

    boolean isLocked(PendingMessage message) {
        return message.linking() != null && locks.isTaken(Key.of(message));
    }

    /** Returns the text of the message's link. The transaction holds its subject's lock. */
    String next(MemoryTransaction transaction, PendingMessage pending, boolean hasNewId) {
        var message = pending.message();
        var own = new EventLink.Entry(
                EventLink.stampOf(database.now()),
                requireNonNull(message.properties().messageId()),
                message.exchange(),
                message.routingKey());
        var subject = Key.of(pending);
        var event = new Key(
                subject.source(), subject.subject(), String.join(" ", own.id(), own.exchange(), own.routingKey()));
        var first = hasNewId ? null : links.get(transaction, event);
        if (first != null) return first.link().text();
        var last = links.get(transaction, subject);
        var link = last == null
                ? new EventLink(subject.subject(), own, List.of())
                : last.link().followedBy(own);
        links.put(transaction, subject, new Row(link, database.now().plus(RETENTION)));
        links.put(transaction, event, new Row(link, database.now().plus(hasNewId ? RETENTION_OF_NEW_ID : RETENTION)));
        return link.text();
    }

    boolean forget() {
        return links.committed().values().removeIf(row -> row.expiresAt().isBefore(database.now()));
    }
}
