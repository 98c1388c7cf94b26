package dev.tidings.testkit.memory;

import static java.util.Comparator.comparingLong;

import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.testkit.internal.memory.MemoryPages;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The events of all streams, in memory. Guarded by the database. */
final class MemoryEvents implements EventLog {

    private final MemoryDatabase database;
    private final TreeMap<Long, EventRecord> events = new TreeMap<>();
    private final Map<StreamId, Long> versions = new HashMap<>();
    private final Map<AppendKey, Long> appends = new HashMap<>();
    private final Map<StreamId, StreamState> states = new HashMap<>();
    private final Map<List<String>, Long> taggedUpTo = new HashMap<>();

    /** Transactions that have locked a stream or a tag. */
    private final Map<Object, MemoryTransaction> owners = new HashMap<>();

    /** The transactions of uncommitted events, by position. */
    private final Map<Long, MemoryTransaction> writers = new HashMap<>();

    /** The first positions of appends that have not ended. */
    private final TreeSet<Long> open = new TreeSet<>();

    private long lastPosition;

    private record AppendKey(StreamId stream, @Nullable String id) {}

    MemoryEvents(MemoryDatabase database) {
        this.database = database;
    }

    @Override
    public Appended append(Connection connection, Append append) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            var stream = append.stream();
            lockTags(append.events().stream().flatMap(event -> event.tags().stream()), transaction);
            lock(stream, transaction);
            var repeated = appends.get(new AppendKey(stream, append.id()));
            if (repeated != null) return new Appended.Stored(repeated);
            long version = versions.getOrDefault(stream, 0L);
            return append.expected().allows(version)
                    ? append(transaction, append, version)
                    : new Appended.Conflict(version);
        });
    }

    @Override
    public Appended appendAndCommit(Append append) {
        return DatabaseOutage.ask(() -> {
            try (var connection = MemoryConnection.to(database)) {
                return append(connection, append);
            }
        });
    }

    @Override
    public void beginTagging(Map<String, String> marks) {}

    /** Here a tagging never ends, because a look costs nothing. */
    @Override
    public List<Tagging> openTaggings(Map<String, String> marks) {
        return database.guarded(() -> marks.entrySet().stream()
                .map(each -> new Tagging(
                        each.getKey(),
                        each.getValue(),
                        taggedUpTo.getOrDefault(List.of(each.getKey(), each.getValue()), 0L)))
                .toList());
    }

    @Override
    public void addTags(Tagging reached, Map<Long, List<String>> tags, boolean isLast) {
        database.guarded(() -> {
            tags.forEach((position, more) -> events.computeIfPresent(position, (same, event) -> {
                var all = Stream.concat(event.content().tags().stream(), more.stream());
                return with(event, event.content().data(), all.distinct().toList());
            }));
            return taggedUpTo.merge(List.of(reached.type(), reached.marks()), reached.position(), Math::max);
        });
    }

    void forgetAppends(Predicate<String> isOld) {
        appends.keySet().removeIf(key -> key.id() != null && isOld.test(key.id()));
    }

    /** Returns the times of the committed events behind the first open append. */
    Stream<Instant> timesBehindOpenAppend() {
        return open.isEmpty() ? Stream.empty() : timesAfter(open.first(), event -> true);
    }

    private Appended append(MemoryTransaction transaction, Append append, long version) {
        long first = lastPosition + 1;
        open.add(first);
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {
                open.remove(first);
            }

            @Override
            public void rollBack() {
                open.remove(first);
            }
        });
        long next = version;
        for (var content : append.events()) {
            var event = new EventRecord(append.stream(), ++next, ++lastPosition, content);
            events.put(event.position(), event);
            writers.put(event.position(), transaction);
            transaction.add(new MemoryTransaction.Change() {
                @Override
                public void commit() {
                    writers.remove(event.position());
                }

                @Override
                public void rollBack() {
                    writers.remove(event.position());
                    events.remove(event.position());
                }
            });
        }
        versions.put(append.stream(), next);
        undo(transaction, () -> versions.put(append.stream(), version));
        if (append.id() != null) {
            var key = new AppendKey(append.stream(), append.id());
            appends.put(key, next);
            undo(transaction, () -> appends.remove(key));
        }
        return new Appended.Stored(next);
    }

    private static void undo(MemoryTransaction transaction, Runnable undone) {
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {}

            @Override
            public void rollBack() {
                undone.run();
            }
        });
    }

    /** Locks tags in sorted order, so that two transactions never wait for each other. */
    private void lockTags(Stream<String> tags, MemoryTransaction transaction) throws SQLException {
        for (var tag : tags.distinct().sorted().toList()) lock(tag, transaction);
    }

    private void lock(Object streamOrTag, MemoryTransaction transaction) throws SQLException {
        for (var owner = owners.get(streamOrTag);
                owner != null && owner != transaction;
                owner = owners.get(streamOrTag)) transaction.waitFor(owner);
        if (owners.put(streamOrTag, transaction) != null) return;
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {
                owners.remove(streamOrTag);
            }

            @Override
            public void rollBack() {
                owners.remove(streamOrTag);
            }
        });
    }

    @Override
    public void lock(Connection connection, StreamId stream) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            lock((Object) stream, transaction);
            return null;
        });
    }

    @Override
    public List<EventRecord> readTagged(Connection connection, TagQuery query, long after, int limit)
            throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            lockTags(query.anyOf().stream().flatMap(Collection::stream), transaction);
            var found = events.tailMap(after, false).values().stream()
                    .filter(event -> query.types().contains(event.content().type()))
                    .filter(event -> query.anyOf().stream()
                            .anyMatch(all -> event.content().tags().containsAll(all)))
                    .filter(event -> isSeenBy(transaction, event));
            return MemoryPages.ofEvents(found, limit);
        });
    }

    @Override
    public @Nullable StreamState state(Connection connection, StreamId stream, String shape) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            var state = states.get(stream);
            return state != null && state.shape().equals(shape) ? state : null;
        });
    }

    @Override
    public void keep(Connection connection, StreamId stream, StreamState state) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            transaction.add(() -> states.put(stream, state));
            return null;
        });
    }

    @Override
    public List<EventRecord> read(Connection connection, StreamId stream, long after, int limit) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> seenBy(transaction, stream, after, limit));
    }

    @Override
    public List<EventRecord> read(StreamId stream, long after, int limit) {
        database.lock();
        try {
            return seenBy(null, stream, after, limit);
        } finally {
            database.unlock();
        }
    }

    /** @param reader also sees its own uncommitted events; null for committed events only */
    private List<EventRecord> seenBy(@Nullable MemoryTransaction reader, StreamId stream, long after, int limit) {
        var found = events.values().stream()
                .filter(event -> event.stream().equals(stream) && event.version() > after)
                .filter(event -> isSeenBy(reader, event))
                .sorted(comparingLong(EventRecord::version));
        return MemoryPages.ofEvents(found, limit);
    }

    private boolean isSeenBy(@Nullable MemoryTransaction reader, EventRecord event) {
        var writer = writers.get(event.position());
        return writer == null || writer.equals(reader);
    }

    /** Returns whether a shard gets the event. All shards get erasures, because each may have data about the person. */
    private static boolean isIn(Shard shard, EventRecord event) {
        return shardOf(event.stream(), shard.count()) == shard.number()
                || event.content().type().equals("tidings.person-erased");
    }

    static int shardOf(StreamId stream, int shards) {
        return Math.floorMod(stream.hashCode(), shards);
    }

    @Override
    public Page next(long after, Collection<String> types, Shard shard, int limit) {
        database.lock();
        try {
            long horizon = open.isEmpty() ? lastPosition : open.first() - 1;
            if (horizon <= after) return new Page(List.of(), after);
            var found = events.subMap(after, false, horizon, true).values().stream()
                    .filter(event -> types.contains(event.content().type()) && isIn(shard, event));
            var next = MemoryPages.ofEvents(found, limit);
            return new Page(
                    next,
                    EventLog.isLast(next, limit) ? horizon : next.getLast().position());
        } finally {
            database.unlock();
        }
    }

    @Override
    public Page peek(long after, Collection<String> types, Shard shard) {
        var page = next(after, types, shard, 1);
        return new Page(
                page.events().stream().map(event -> with(event, "", List.of())).toList(), page.upTo());
    }

    private static EventRecord with(EventRecord event, String data, List<String> tags) {
        var whole = event.content();
        var content = new EventContent(
                whole.id(),
                whole.source(),
                whole.type(),
                whole.dataschema(),
                whole.time(),
                whole.correlationId(),
                whole.causationId(),
                data,
                tags);
        return new EventRecord(event.stream(), event.version(), event.position(), content);
    }

    long lastPosition() {
        return lastPosition;
    }

    /** Returns the position of a committed event, or null. */
    @Nullable
    Long positionOf(StreamId stream, long version) {
        return seenBy(null, stream, version - 1, 1).stream()
                .map(EventRecord::position)
                .findFirst()
                .orElse(null);
    }

    /** Returns the times of the wanted, committed events after a position. */
    Stream<Instant> timesAfter(long position, Predicate<EventRecord> wanted) {
        return events.tailMap(position, false).values().stream()
                .filter(event -> !writers.containsKey(event.position()) && wanted.test(event))
                .map(event -> event.content().time());
    }
}
