package dev.tidings.testkit.memory;

import static java.util.Objects.requireNonNullElseGet;

import dev.tidings.ConfigurationException;
import dev.tidings.Trouble;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projections;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.store.Backlog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Projections in memory. Guarded by the database. */
final class MemoryProjections implements ProjectionLog {

    private static final Duration SHORTEST_PRESENCE = Duration.ofSeconds(6);

    private final MemoryDatabase database;
    private final MemoryEvents events;
    private final TreeMap<String, Entry> entries = new TreeMap<>();
    private final Map<String, List<Defined>> definitions = new HashMap<>();

    MemoryProjections(MemoryDatabase database, MemoryEvents events) {
        this.database = database;
        this.events = events;
    }

    static final class Entry {

        static final long NO_HALT = Long.MAX_VALUE;
        Registration registration;
        final Set<String> formerNames = new HashSet<>();
        final List<Row> shards = new ArrayList<>();

        private final TreeMap<String, Presence> owners = new TreeMap<>();
        boolean isLive;
        boolean isRetired;
        long haltsAt = NO_HALT;

        Entry(Registration registration, boolean isLive, long position) {
            this.registration = registration;
            this.isLive = isLive;
            for (int i = 0; i < registration.shards(); i++) shards.add(new Row(position));
        }

        boolean hasOrHad(String name) {
            var version =
                    registration.projection().substring(registration.family().length());
            return registration.projection().equals(name)
                    || formerNames.stream().anyMatch(former -> name.equals(former + version));
        }

        long position() {
            return shards.stream().mapToLong(row -> row.position).max().orElse(0);
        }

        boolean hasParked() {
            return parked().findAny().isPresent();
        }

        Stream<ParkedStream> parked() {
            return shards.stream().flatMap(row -> row.parked.values().stream()).map(Parked::stream);
        }
    }

    private record Presence(Instant until, Set<String> types) {}

    static final class Row {
        final Map<StreamId, Parked> parked = new HashMap<>();
        String owner = "";
        long epoch;
        long position;
        long attempted;
        int attempts;
        Instant expiresAt = Instant.MIN;

        @Nullable
        MemoryTransaction holder;

        Row(long position) {
            this.position = position;
        }
    }

    <R extends @Nullable Object> R guarded(Supplier<R> work) {
        return database.guarded(work);
    }

    private Entry entry(String projection) {
        var entry = entries.get(projection);
        if (entry == null) throw new IllegalStateException("projection " + projection + " is not registered");
        return entry;
    }

    private Row row(Shard shard) {
        return entry(shard.projection()).shards.get(shard.number());
    }

    @Override
    public void register(Registration registration) {
        guarded(() -> {
            if (entries.values().stream().anyMatch(each -> each.formerNames.contains(registration.family())))
                return null;
            boolean isLive = registration.isFirst()
                    && entries.values().stream()
                            .noneMatch(each ->
                                    each.isLive && each.registration.family().equals(registration.family()));
            var entry = entries.computeIfAbsent(
                    registration.projection(),
                    name -> new Entry(registration, isLive, registration.startsNow() ? events.lastPosition() : 0));
            if (entry.shards.size() != registration.shards())
                throw new ConfigurationException("Projection " + registration.projection() + " has "
                        + entry.shards.size() + " shards since its first start, and the application declares "
                        + registration.shards() + ".");
            entry.isRetired = false;
            entry.registration = registration;
            return null;
        });
    }

    @Override
    public List<Known> known() {
        return guarded(() -> entries.values().stream()
                .map(entry -> new Known(
                        entry.registration.projection(),
                        entry.registration.family(),
                        Set.copyOf(entry.formerNames),
                        entry.shards.size(),
                        entry.registration.tables(),
                        List.copyOf(definitions.getOrDefault(entry.registration.projection(), List.of())),
                        entry.position(),
                        entry.isRetired,
                        entry.owners.values().stream()
                                .anyMatch(each -> each.until().isAfter(database.now()))))
                .toList());
    }

    /** This database has no tables of the application. */
    @Override
    public boolean hasRows(String table) {
        return false;
    }

    @Override
    public void rename(String family, String to) {
        database.lock();
        try {
            while (versionsOf(family).stream()
                    .flatMap(entry -> entry.shards.stream())
                    .anyMatch(row -> row.holder != null))
                DatabaseOutage.ask(() -> {
                    database.awaitAnEnd();
                    return null;
                });
            if (versionsOf(to).isEmpty()) for (var entry : versionsOf(family)) rename(entry, to);
        } finally {
            database.unlock();
        }
    }

    private List<Entry> versionsOf(String family) {
        return entries.values().stream()
                .filter(entry -> entry.registration.family().equals(family))
                .toList();
    }

    private void rename(Entry entry, String to) {
        var old = entry.registration;
        var name = to + old.projection().substring(old.family().length());
        entry.registration = new Registration(name, to, old.shards(), old.isFirst(), old.startsNow(), old.tables());
        entry.formerNames.remove(to);
        entry.formerNames.add(old.family());
        entry.owners.clear();
        for (var row : entry.shards) {
            row.epoch++;
            row.expiresAt = Instant.MIN;
        }
        entries.remove(old.projection());
        entries.put(name, entry);
        definitions.put(name, requireNonNullElseGet(definitions.remove(old.projection()), ArrayList::new));
    }

    @Override
    public void define(Connection connection, String projection, Set<String> types) throws SQLException {
        change(connection, () -> {
            var known = definitions.computeIfAbsent(projection, name -> new ArrayList<>());
            var entry = entries.get(projection);
            if (known.isEmpty()
                    || isNew(projection, known.stream().map(Defined::types).toList(), types))
                known.add(new Defined(types, entry == null ? 0 : entry.position()));
        });
    }

    /** Returns whether a definition is that of a new release. The restart of an old instance leaves the newest one. */
    private boolean isNew(String projection, List<Set<String>> known, Set<String> types) {
        if (!known.contains(types)) return true;
        var newest = known.getLast();
        var entry = entries.get(projection);
        boolean isRunning = entry != null
                && entry.owners.values().stream()
                        .anyMatch(each ->
                                each.types().equals(types) && each.until().isAfter(database.now()));
        return !newest.equals(types) && types.containsAll(newest) && !isRunning;
    }

    private Definition definition(String projection) {
        var known = definitions.getOrDefault(projection, List.of());
        if (known.isEmpty()) throw new IllegalStateException("projection " + projection + " is not defined");
        return new Definition(known.size(), known.getLast().types());
    }

    @Override
    public @Nullable Lease claim(Shard shard, Owner owner, Duration lease) {
        return guarded(() -> {
            var now = database.now();
            var entry = entries.get(shard.projection());
            if (entry == null) return null;
            var row = row(shard);
            var definition = definition(shard.projection());
            entry.owners.put(owner.name(), new Presence(now.plus(presence(lease)), owner.types()));
            if (row.holder != null) return null;
            boolean isFree = !row.expiresAt.isAfter(now);
            if (!lease.isZero() && !isShareOf(entry, shard, owner.name(), definition.types(), now)) {
                if (row.owner.equals(owner.name())) row.expiresAt = Instant.MIN;
                return null;
            }
            if (!isFree && !row.owner.equals(owner.name())) return null;
            boolean hasOwnerDied = isFree && row.expiresAt.isAfter(Instant.MIN) && !row.owner.equals(owner.name());
            if (isFree) row.epoch++;
            row.owner = owner.name();
            row.expiresAt = lease.isZero() ? Instant.MIN : now.plus(lease);
            return new Lease(shard, owner.name(), row.epoch, row.position, lease, hasOwnerDied, definition);
        });
    }

    /** Instances without a shard ask every two seconds. */
    private static Duration presence(Duration lease) {
        return lease.isZero() || lease.compareTo(SHORTEST_PRESENCE) > 0 ? lease : SHORTEST_PRESENCE;
    }

    private static boolean isShareOf(Entry entry, Shard shard, String owner, Set<String> newest, Instant now) {
        entry.owners.values().removeIf(presence -> !presence.until().isAfter(now));
        boolean hasNewest =
                entry.owners.values().stream().anyMatch(each -> each.types().containsAll(newest));
        var owners = entry.owners.entrySet().stream()
                .filter(each -> !hasNewest || each.getValue().types().containsAll(newest))
                .map(Map.Entry::getKey)
                .toList();
        return shard.count() == 1
                ? owners.contains(owner)
                : owners.get(shard.number() % owners.size()).equals(owner);
    }

    @Override
    public int beginAttempt(Lease lease, long position) {
        return guarded(() -> {
            var row = row(lease.shard());
            if (row.epoch != lease.epoch()) return 0;
            row.attempts = row.attempted == position ? row.attempts + 1 : 1;
            row.attempted = position;
            return row.attempts;
        });
    }

    @Override
    public void endAttempt(Lease lease, long position) {
        guarded(() -> {
            var row = row(lease.shard());
            if (row.attempted == position && row.attempts > 0) row.attempts--;
            return null;
        });
    }

    @Override
    public int openAttempts(Lease lease, long position) {
        return guarded(() -> {
            var row = row(lease.shard());
            return row.epoch == lease.epoch() && row.attempted == position ? row.attempts : 0;
        });
    }

    @Override
    public @Nullable Permit hold(Connection connection, Lease lease) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            if (!entries.containsKey(lease.shard().projection())) return null;
            var row = row(lease.shard());
            if (row.holder != null && row.holder != transaction) return null;
            var entry = entry(lease.shard().projection());
            if (row.epoch != lease.epoch()
                    || !definition(lease.shard().projection()).equals(lease.definition())) return null;
            if (row.holder == null) {
                row.holder = transaction;
                atEnd(transaction, () -> row.holder = null);
            }
            return new Permit(row.position, entry.isLive, entry.haltsAt);
        });
    }

    private static void atEnd(MemoryTransaction transaction, Runnable end) {
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {
                end.run();
            }

            @Override
            public void rollBack() {
                end.run();
            }
        });
    }

    @Override
    public void extend(Connection connection, Lease lease) throws SQLException {
        change(connection, () -> {
            var row = row(lease.shard());
            if (row.epoch == lease.epoch() && row.expiresAt.isAfter(Instant.MIN))
                row.expiresAt = database.now().plus(lease.length());
        });
    }

    @Override
    public void advance(Connection connection, Shard shard, long position) throws SQLException {
        change(connection, () -> row(shard).position = position);
    }

    @Override
    public void park(Connection connection, Shard shard, ParkedStream stream, @Nullable String awaited)
            throws SQLException {
        change(connection, () -> row(shard).parked.put(stream.stream(), new Parked(stream, awaited, 0)));
    }

    @Override
    public void beginRetry(Connection connection, Shard shard, StreamId stream) throws SQLException {
        change(
                connection,
                () -> row(shard)
                        .parked
                        .computeIfPresent(
                                stream, (id, left) -> new Parked(left.stream(), left.awaited(), left.retries() + 1)));
    }

    @Override
    public void release(Connection connection, Shard shard, StreamId stream) throws SQLException {
        change(connection, () -> row(shard).parked.remove(stream));
    }

    private void change(Connection connection, MemoryTransaction.Change change) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            transaction.add(change);
            return null;
        });
    }

    @Override
    public List<Parked> parked(Shard shard) {
        return guarded(() -> List.copyOf(row(shard).parked.values()));
    }

    @Override
    public long lowestPosition(String projection) {
        return guarded(() -> {
            var entry = entries.get(projection);
            return entry == null
                    ? 0L
                    : entry.shards.stream().mapToLong(row -> row.position).min().orElse(0);
        });
    }

    @Override
    public boolean hasApplied(String projection, StreamId stream, long version) {
        return guarded(() -> {
            var entry = entries.values().stream()
                    .filter(each -> each.hasOrHad(projection))
                    .findFirst()
                    .orElse(null);
            var position = events.positionOf(stream, version);
            if (entry == null || position == null) return false;
            var row = entry.shards.get(MemoryEvents.shardOf(stream, entry.shards.size()));
            var left = row.parked.get(stream);
            return row.position >= position && (left == null || left.stream().version() > version);
        });
    }

    Stream<MemoryBacklogs.Waiting> waiting() {
        return entries.entrySet().stream()
                .filter(each -> each.getValue().isLive && !each.getValue().isRetired)
                .flatMap(each -> events.timesAfter(
                                each.getValue().shards.stream()
                                        .mapToLong(row -> row.position)
                                        .min()
                                        .orElse(0),
                                event -> awaits(each.getKey(), each.getValue(), event))
                        .map(time -> new MemoryBacklogs.Waiting(Backlog.Place.PROJECTIONS, each.getKey(), time)));
    }

    /** The caller holds the lock of the database. */
    List<Trouble> troubles(Instant now) {
        var all = new ArrayList<Trouble>();
        entries.forEach((name, entry) -> {
            if (entry.isRetired) return;
            entry.parked().forEach(stream -> all.add(TroubleKind.PROJECTION_PARKED.at(name, 1, "")));
            entry.owners.values().stream()
                    .map(Presence::until)
                    .max(Comparator.naturalOrder())
                    .ifPresent(end -> MemoryTroubles.ifLate(TroubleKind.PROJECTION_STOPPED, name, end, now)
                            .forEach(all::add));
        });
        var behind = events.timesBehindOpenAppend().sorted().toList();
        if (!behind.isEmpty() && entries.values().stream().anyMatch(entry -> !entry.isRetired))
            MemoryTroubles.ifLate(TroubleKind.APPEND_OPEN, "", behind.getFirst(), now)
                    .forEach(late -> all.addAll(Collections.nCopies(behind.size(), late)));
        return all;
    }

    /** Without a definition, a projection waits for all events. */
    private boolean awaits(String projection, Entry entry, EventRecord event) {
        var known = definitions.getOrDefault(projection, List.of());
        if (known.isEmpty()) return true;
        var shard = entry.shards.get(MemoryEvents.shardOf(event.stream(), entry.shards.size()));
        return event.position() > shard.position
                && known.getLast().types().contains(event.content().type());
    }

    Projections view() {
        return new MemoryProjectionView(database, events, this, entries);
    }
}
