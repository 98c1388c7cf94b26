package dev.tidings.internal.eventstore;

import static java.util.Objects.requireNonNull;

import dev.tidings.StoreException;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projections;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamAppend;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.retention.Horizon;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.PersonalComponent;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The event store of an application. Thread-safe. */
final class EventJournal implements EventStore {

    private static final int MOST_EVENTS = 1_000;
    private static final int LONGEST_PAGE = 10_000;
    private static final int READ_AT_ONCE = 1_000;
    private static final int LONGEST_APPEND_ID = 255;
    private static final int MOST_STREAMS = 100;
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(4);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

    private final Parts parts;
    private final EventLog log;
    private final EventCodec codec;
    private final StoredTags tags;
    private final Decisions decisions;
    private final Horizon horizon;

    /**
     * The parts that the event store uses.
     *
     * @param before called before each append, in its transaction
     * @param needsTransaction whether {@code before} has work to do, or a framework has begun a transaction
     * @param after called after each append, usually before its commit
     */
    record Parts(
            StoreParts store,
            EventCodec codec,
            KeyedFormat format,
            UnitOfWork work,
            Environment environment,
            BeforeAppend before,
            BooleanSupplier needsTransaction,
            Runnable after) {}

    /** Work in the transaction of an append. */
    interface BeforeAppend {
        void run(Connection transaction) throws SQLException;
    }

    EventJournal(Parts parts) {
        this.parts = parts;
        this.log = parts.store().events();
        this.codec = parts.codec();
        this.tags = new StoredTags(log, codec, parts.environment());
        this.decisions = new Decisions(log, codec, parts.format(), tags, this::append);
        this.horizon = new Horizon(parts.store().retention(), parts.environment());
    }

    @Override
    public long append(Transaction tx, StreamId stream, ExpectedVersion expected, List<? extends Record> events) {
        return append(null, tx, stream, expected, events);
    }

    @Override
    public long append(StreamId stream, ExpectedVersion expected, List<? extends Record> events) {
        if (UsedKeys.isWorkRunning())
            throw new IllegalStateException("An append to " + stream + " without a transaction is refused in a handler"
                    + " or a transaction, because a rollback might not undo it. Call append(tx, …).");
        requireCount(stream, events);
        boolean needsKeys = events.stream().anyMatch(event -> PersonalComponent.isIn(event.getClass()));
        if (needsKeys || parts.needsTransaction().getAsBoolean())
            return version(inTransaction(tx -> store(null, tx, stream, expected, events)), stream, expected);
        var append = new Append(null, stream, expected, codec.write(events));
        return version(log.appendAndCommit(append), stream, expected);
    }

    /** The work returns a conflict instead of throwing it, so that a joined transaction can go on. */
    private Appended inTransaction(UnitOfWork.Work<Appended> work) {
        try {
            return parts.work().call(null, work);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new StoreException("the database refused an append", e);
        }
    }

    @Override
    public long appendOnce(
            String appendId, Transaction tx, StreamId stream, ExpectedVersion expected, List<? extends Record> events) {
        requireNonNull(appendId, "appendId");
        if (appendId.isEmpty() || appendId.length() > LONGEST_APPEND_ID)
            throw new IllegalArgumentException("An append id has 1 to " + LONGEST_APPEND_ID + " characters.");
        horizon.requireRemembered("the append id", appendId, tx::connection);
        long version = append(appendId, tx, stream, expected, events);
        horizon.requireRemembered("the append id", appendId, tx::connection); // it may have been deleted meanwhile
        return version;
    }

    private long append(
            @Nullable String id,
            Transaction tx,
            StreamId stream,
            ExpectedVersion expected,
            List<? extends Record> events) {
        requireCount(stream, events);
        return version(store(id, tx, stream, expected, events), stream, expected);
    }

    private static void requireCount(StreamId stream, List<? extends Record> events) {
        if (events.isEmpty() || events.size() > MOST_EVENTS)
            throw new IllegalArgumentException(
                    "An append to " + stream + " has 1 to " + MOST_EVENTS + " events, not " + events.size() + ".");
    }

    private Appended store(
            @Nullable String id,
            Transaction tx,
            StreamId stream,
            ExpectedVersion expected,
            List<? extends Record> events) {
        var ids = OwnedTransaction.idsOf(tx);
        int drawn = ids.size();
        var result = store(tx, new Append(id, stream, expected, contents(tx, events)));
        if (result instanceof Appended.Conflict) ids.keepFirst(drawn);
        OwnedTransaction.appendedIn(tx);
        return result;
    }

    private List<EventLog.EventContent> contents(Transaction tx, List<? extends Record> events) {
        return UsedKeys.in(tx, () -> codec.write(events, tx));
    }

    private Appended store(Transaction tx, Append append) {
        return DatabaseOutage.ask(() -> {
            parts.before().run(tx.connection());
            return log.append(tx.connection(), append);
        });
    }

    private long version(Appended result, StreamId stream, ExpectedVersion expected) {
        return switch (result) {
            case Appended.Stored(var version) -> {
                parts.after().run();
                yield version;
            }
            case Appended.Conflict(var version) -> throw new StreamConflictException(stream, expected, version);
        };
    }

    @Override
    public List<StoredEvent<?>> read(StreamId stream, long after, int limit) {
        if (limit < 1 || limit > LONGEST_PAGE)
            throw new IllegalArgumentException("A page has 1 to " + LONGEST_PAGE + " events, not " + limit + ".");
        return UsedKeys.reading(parts.work(), () -> readPages(stream, after, limit));
    }

    private List<StoredEvent<?>> readPages(StreamId stream, long after, int limit) {
        var events = new ArrayList<StoredEvent<?>>();
        while (events.size() < limit) {
            int wanted = Math.min(limit - events.size(), READ_AT_ONCE);
            var page =
                    log.read(stream, events.isEmpty() ? after : events.getLast().version(), wanted);
            var reading = codec.toRead(page, null);
            for (var event : page) events.add(codec.read(event, reading));
            if (EventLog.isLast(page, wanted)) break;
        }
        return Collections.unmodifiableList(events);
    }

    @Override
    public void appendAll(Transaction tx, List<StreamAppend> appends) {
        var inOrder = appends.stream()
                .sorted(Comparator.comparing(
                                (StreamAppend append) -> append.stream().type())
                        .thenComparing(append -> append.stream().id()))
                .toList();
        if (inOrder.size() > MOST_STREAMS
                || inOrder.stream().map(StreamAppend::stream).distinct().count() < inOrder.size())
            throw new IllegalArgumentException(
                    "appendAll takes up to " + MOST_STREAMS + " different streams, not " + inOrder.size() + ".");
        DatabaseOutage.ask(() -> {
            var connection = tx.connection();
            var before = connection.setSavepoint(OwnedTransaction.OWN_SAVEPOINT);
            try {
                for (var each : inOrder) {
                    requireCount(each.stream(), each.events());
                    var append = new Append(null, each.stream(), each.expected(), contents(tx, each.events()));
                    version(store(tx, append), each.stream(), each.expected());
                }
            } catch (RuntimeException | Error e) {
                connection.rollback(before);
                throw e;
            }
            connection.releaseSavepoint(before);
            OwnedTransaction.appendedIn(tx);
            return null;
        });
    }

    @Override
    public <C, S, E> List<E> handle(Transaction tx, Decider<C, S, E> decider, StreamId stream, C command) {
        return UsedKeys.in(tx, () -> decisions.decide(tx, decider, stream, command));
    }

    @Override
    public <C, S, E> List<E> handle(
            Transaction tx, Decider<C, S, E> decider, Boundary<? extends E> boundary, StreamId stream, C command) {
        return UsedKeys.in(tx, () -> decisions.decide(tx, decider, boundary, stream, command));
    }

    @Override
    public boolean erasePerson(Transaction tx, String person) {
        boolean erased = DatabaseOutage.ask(() -> {
            parts.before().run(tx.connection());
            return parts.store().personalKeys().erase(tx.connection(), person);
        });
        if (!erased) return false;
        UsedKeys.of(tx).erased(person);
        parts.after().run();
        return true;
    }

    @Override
    public boolean awaitApplied(String projection, StreamId stream, long version, Duration atMost)
            throws InterruptedException {
        var environment = parts.environment();
        long end = environment.nanoTime() + atMost.toNanos();
        var pause = SHORTEST_PAUSE;
        while (!parts.store().projectionLog().hasApplied(projection, stream, version)) {
            long left = end - environment.nanoTime();
            if (left <= 0) return false;
            environment.await(new CountDownLatch(1), Duration.ofNanos(Math.min(left, pause.toNanos())));
            pause = pause.compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
        }
        return true;
    }

    void completeTags() {
        tags.complete();
    }

    @Override
    public Projections projections() {
        return parts.store().projections();
    }
}
