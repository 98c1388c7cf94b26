package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.inbox.MessageIdentity;
import dev.tidings.internal.store.ChainPlace;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DeadLetterRecords;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.store.Failure;
import dev.tidings.testkit.internal.memory.MemoryPages;
import dev.tidings.testkit.memory.MemoryUnhandledRow.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Messages that are not handled yet, in memory. Guarded by the database. */
final class MemoryUnhandled implements UnhandledMessages, Returns {

    /** As slow as the sweep of PostgreSQL among many waiting subjects. */
    private static final Duration SWEEPS_EVERY = Duration.ofSeconds(10);

    private final MemoryDatabase database;
    private final Set<MessageIdentity> handled;
    private final TreeMap<Long, MemoryUnhandledRow> rows = new TreeMap<>();
    private final Map<MessageIdentity, Long> ids = new HashMap<>();
    private final Map<Long, MemoryTransaction> settling = new HashMap<>();
    private final Map<String, Instant> sweptAt = new HashMap<>();
    private long lastId;

    /** @param handled the messages in the inbox */
    MemoryUnhandled(MemoryDatabase database, Set<MessageIdentity> handled) {
        this.database = database;
        this.handled = handled;
    }

    /** Returns whether the message is stored here. */
    boolean isWaiting(InboxKey key) {
        return ids.containsKey(MessageIdentity.of(key));
    }

    /** Returns whether the subject is blocked. */
    boolean isBlocked(String queue, String subject) {
        return chain(queue, subject).findAny().isPresent();
    }

    /** Returns the matching rows in the order of their arrival. */
    Stream<MemoryUnhandledRow> rows(UnhandledFilter filter) {
        return rows(filter, database.now());
    }

    /** @param asOf the time for which ages are measured */
    Stream<MemoryUnhandledRow> rows(UnhandledFilter filter, Instant asOf) {
        return rows.values().stream().filter(row -> row.isMeantBy(filter, asOf));
    }

    Optional<MemoryUnhandledRow> row(long id) {
        return Optional.ofNullable(rows.get(id));
    }

    boolean isSettling(MemoryUnhandledRow row) {
        return settling.containsKey(row.id);
    }

    @Override
    public void store(UnhandledMessage message, Failure failure) {
        database.lock();
        try {
            var fresh = insert(message);
            if (fresh != null) fresh.failed(failure, database.now());
        } finally {
            database.unlock();
        }
    }

    @Override
    public @Nullable Claimed begin(UnhandledMessage message, Duration lease) {
        database.lock();
        try {
            var fresh = insert(message);
            if (fresh == null) return null;
            fresh.claimedUntil(database.now().plus(lease));
            return new Claimed(fresh.id, fresh.token, message, 1, 0, false, null);
        } finally {
            database.unlock();
        }
    }

    @Override
    public @Nullable Claimed takeOver(UnhandledMessage message, Duration lease) {
        database.lock();
        try {
            var key = message.key();
            if (key == null || !isWaiting(key) || handled.contains(MessageIdentity.of(key))) return null;
            var row = requireNonNull(rows.get(ids.get(MessageIdentity.of(key))));
            if (row.blocks() || row.failure != null || row.attempts > 1) return null;
            row.ended = row.attempts;
            row.claimedUntil(database.now().plus(lease));
            return new Claimed(row.id, row.token, message, row.attempts, 0, false, null);
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean waitBehind(UnhandledMessage message) {
        database.lock();
        try {
            var last = new ChainPlace(message.place().publisher(), Long.MAX_VALUE);
            if (chain(message.queue(), requireNonNull(message.subject())).noneMatch(row -> row.holdsUp(last, 0)))
                return false;
            var fresh = insert(message);
            if (fresh != null) fresh.state = State.BEHIND;
            return true;
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean freeIdFor(UnhandledMessage corrected) {
        database.lock();
        try {
            return freeId(corrected);
        } finally {
            database.unlock();
        }
    }

    @Override
    public @Nullable UnhandledMessage find(InboxKey key) {
        return database.guarded(
                () -> isWaiting(key) ? requireNonNull(rows.get(ids.get(MessageIdentity.of(key)))).message : null);
    }

    private boolean freeId(UnhandledMessage corrected) {
        var key = corrected.key();
        if (key == null || !isWaiting(key)) return false;
        var identity = MessageIdentity.of(key);
        var letter = requireNonNull(rows.get(ids.get(identity)));
        if (letter.state == State.DEAD
                && requireNonNull(letter.failure).reason().equals(FollowerRecords.BODY_GONE)
                && corrected.incoming().body().length > 0) {
            rows.remove(letter.id);
            return ids.remove(identity) != null;
        }
        if (!letter.givesIdTo(corrected)) return false;
        letter.message = letter.message.blockingNothing();
        ids.remove(identity);
        return true;
    }

    @Nullable
    MemoryUnhandledRow insert(UnhandledMessage message) {
        freeId(message);
        var key = message.key();
        if (key != null && (isWaiting(key) || handled.contains(MessageIdentity.of(key)))) return null;
        var row = new MemoryUnhandledRow(++lastId, placed(message), database.now());
        if (key != null) ids.put(MessageIdentity.of(key), row.id);
        rows.put(row.id, row);
        return row;
    }

    /** A message without a link comes behind all stored ones of its subject. */
    private UnhandledMessage placed(UnhandledMessage message) {
        if (!message.blocks() || message.place().stamp() > 0) return message;
        var subject = requireNonNull(message.subject());
        long last = chain(message.queue(), subject)
                .mapToLong(row -> row.message.place().stamp())
                .max()
                .orElse(0);
        return message.blocking(subject, new ChainPlace(message.place().publisher(), last));
    }

    /** Returns the row of a message that another one names, or null. */
    @Nullable
    MemoryUnhandledRow rowBeside(InboxKey other, String id) {
        var number = ids.get(identityBeside(other, id));
        return number == null ? null : rows.get(number);
    }

    boolean isHandledBeside(InboxKey other, String id) {
        return handled.contains(identityBeside(other, id));
    }

    private static MessageIdentity identityBeside(InboxKey other, String id) {
        return MessageIdentity.of(new InboxKey(other.consumer(), other.source(), id, other.time()));
    }

    @Override
    public Due claim(String queue, int limit, int suspects, Duration lease) {
        database.lock();
        try {
            sweep(queue);
            var claims = new ArrayList<Claimed>();
            claims.addAll(claim(queue, false, limit, lease));
            claims.addAll(claim(queue, true, suspects, lease));
            var next = retries(queue).map(row -> requireNonNull(row.dueAt)).min(Comparator.naturalOrder());
            return new Due(claims, next.map(this::until).orElse(null));
        } finally {
            database.unlock();
        }
    }

    @Override
    public Set<String> dueQueues(Set<String> queues, Duration within) {
        database.lock();
        try {
            var soon = database.now().plus(within);
            return rows.values().stream()
                    .filter(row -> (row.isDue(soon) || row.waitsUntil != null) && queues.contains(row.queue()))
                    .map(MemoryUnhandledRow::queue)
                    .collect(Collectors.toSet());
        } finally {
            database.unlock();
        }
    }

    private Stream<MemoryUnhandledRow> retries(String queue) {
        return rows.values().stream().filter(row -> row.queue().equals(queue) && row.state == State.RETRY);
    }

    private Duration until(Instant due) {
        var now = database.now();
        return due.isAfter(now) ? Duration.between(now, due) : Duration.ZERO;
    }

    private List<Claimed> claim(String queue, boolean suspects, int limit, Duration lease) {
        var now = database.now();
        var due = retries(queue)
                .filter(row -> row.isDue(now) && row.isSuspect() == suspects && !isSettling(row) && isFirst(row))
                .sorted(comparing((MemoryUnhandledRow row) -> requireNonNull(row.dueAt))
                        .thenComparingLong(row -> row.id));
        var claims = new ArrayList<Claimed>();
        for (var row :
                MemoryPages.of(due, limit, each -> each.current().incoming().body().length)) {
            row.claimedUntil(now.plus(lease));
            var key = row.message.key();
            boolean isHandled = key != null && handled.contains(MessageIdentity.of(key));
            claims.add(new Claimed(
                    row.id,
                    row.token,
                    row.current(),
                    row.attempts,
                    row.attempts - 1 - row.ended,
                    isHandled,
                    row.awaitingVersion(now),
                    row.isOverdue(),
                    row.replays > 0));
        }
        return claims;
    }

    /** Returns whether the row is the first of its subject. */
    boolean isFirst(MemoryUnhandledRow row) {
        return !row.blocks()
                || chain(row.queue(), requireNonNull(row.message.subject()))
                        .noneMatch(other -> other.holdsUp(row.message.place(), row.id));
    }

    Stream<MemoryUnhandledRow> chain(String queue, String subject) {
        return rows.values().stream()
                .filter(row -> row.blocks() && row.queue().equals(queue) && subject.equals(row.message.subject()))
                .sorted(Comparator.comparingLong(row -> row.message.place().stamp()));
    }

    @Override
    public void renew(Collection<Claimed> claims, Duration lease) {
        database.lock();
        try {
            for (var claim : claims)
                held(claim).ifPresent(row -> row.dueAt(database.now().plus(lease)));
        } finally {
            database.unlock();
        }
    }

    @Override
    public void release(Collection<Claimed> claims) {
        database.lock();
        try {
            for (var claim : claims) held(claim).ifPresent(row -> row.released(database.now()));
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean failed(Claimed claim, Failure failure) {
        database.lock();
        try {
            var row = held(claim);
            row.ifPresent(held -> held.failed(failure, database.now()));
            return row.isPresent();
        } finally {
            database.unlock();
        }
    }

    /** Recalls all messages in one call. */
    @Override
    public DeadLetterRecords.Moved recall(String queue, Collection<String> types, long after) {
        database.lock();
        try {
            var now = database.now();
            var known = rows.tailMap(after, false).values().stream()
                    .filter(row -> row.queue().equals(queue)
                            && row.state == State.DEAD
                            && row.awaitsVersionSince != null
                            && types.contains(row.message.type()))
                    .toList();
            known.forEach(row -> row.recalled(now));
            return new DeadLetterRecords.Moved(known.size(), null);
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean settle(Connection connection, Claimed claim) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> settle(transaction, claim));
    }

    private boolean settle(MemoryTransaction transaction, Claimed claim) throws SQLException {
        for (var other = settling.get(claim.id());
                other != null && other != transaction;
                other = settling.get(claim.id())) transaction.waitFor(other);
        var held = held(claim);
        if (held.isEmpty() || settling.containsKey(claim.id())) return false;
        settling.put(claim.id(), transaction);
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {
                settling.remove(claim.id());
                remove(held.get());
            }

            @Override
            public void rollBack() {
                settling.remove(claim.id());
            }
        });
        return true;
    }

    private void remove(MemoryUnhandledRow row) {
        rows.remove(row.id);
        var key = row.message.key();
        if (key != null) ids.remove(MessageIdentity.of(key));
        if (row.message.blocks()) next(row.queue(), requireNonNull(row.message.subject()));
    }

    /** Gives a row to another queue, where it keeps its id. Deletes it if that queue has the message already. */
    void handOver(MemoryUnhandledRow row, String heir) {
        var moved = row.messageOn(heir);
        var from = row.message.key();
        var to = moved.key();
        if (from != null && to != null && !row.queue().equals(heir)) {
            ids.remove(MessageIdentity.of(from));
            if (ids.putIfAbsent(MessageIdentity.of(to), row.id) != null) {
                rows.remove(row.id);
                return;
            }
        }
        row.handedOver(moved, database.now());
    }

    /** Gives another queue a copy of a row, unless it has the message already. */
    void copy(MemoryUnhandledRow row, String heir) {
        var key = row.messageOn(heir).key();
        if (key != null && isWaiting(key)) return;
        var copy = row.copy(++lastId, heir);
        copy.handedOver(copy.message, database.now());
        if (key != null) ids.put(MessageIdentity.of(key), copy.id);
        rows.put(copy.id, copy);
    }

    /** Makes the waiting messages of a subject due that nothing holds up. Returns whether there were any. */
    boolean next(String queue, String subject) {
        var publishers = new HashSet<String>();
        var firsts = chain(queue, subject)
                .filter(row -> publishers.add(row.message.place().publisher()))
                .toList();
        boolean hasFreed = false;
        for (var row : firsts) {
            if (row.state != State.BEHIND || !isFirst(row)) continue;
            if (isPredecessorDone(row)) row.predecessorId = null;
            else if (row.waitsUntil != null) continue;
            row.waitsUntil = null;
            row.dueAt(database.now());
            hasFreed = true;
        }
        return hasFreed;
    }

    private boolean isPredecessorDone(MemoryUnhandledRow row) {
        var key = row.message.key();
        if (row.predecessorId == null || key == null || isHandledBeside(key, row.predecessorId)) return true;
        var stored = rowBeside(key, row.predecessorId);
        return stored != null && !stored.blocks();
    }

    /** Frees the followers for which an instance has not looked before its death. */
    private void sweep(String queue) {
        var now = database.now();
        if (sweptAt.computeIfAbsent(queue, first -> now).plus(SWEEPS_EVERY).isAfter(now)) return;
        sweptAt.put(queue, now);
        for (var row : List.copyOf(rows.values()))
            if (row.waitsUntil != null && row.queue().equals(queue)) next(queue, requireNonNull(row.message.subject()));
    }

    /** Deletes matching records of messages that were discarded before this time. */
    void purgeDiscarded(Instant before, Predicate<MemoryUnhandledRow> which) {
        var old = rows.values().stream()
                .filter(row -> row.discarded != null && row.discarded.at().isBefore(before) && which.test(row))
                .toList();
        old.forEach(this::remove);
    }

    @Override
    public int retryNow(String queue, Duration failedWithin) {
        database.lock();
        try {
            var now = database.now();
            var waiting = retries(queue)
                    .filter(row -> !row.isSuspect()
                            && !row.isDue(now)
                            && row.failure != null
                            && !row.failure.reason().equals(Failure.RETRY_AFTER)
                            && row.failure.last().isAfter(now.minus(failedWithin)))
                    .toList();
            waiting.forEach(row -> row.dueAt(now));
            return waiting.size();
        } finally {
            database.unlock();
        }
    }

    private Optional<MemoryUnhandledRow> held(Claimed claim) {
        return row(claim.id()).filter(row -> row.state == State.RETRY && row.token == claim.token());
    }
}
