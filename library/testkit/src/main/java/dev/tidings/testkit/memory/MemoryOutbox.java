package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;

import dev.tidings.Place;
import dev.tidings.Trouble;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.store.Backlog;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An outbox in memory. Guarded by the database. */
final class MemoryOutbox implements OutboxRecords, OutboxView {

    private final MemoryDatabase database;
    private final MemoryLanes lanes;
    private final MemoryArchive archive;
    private final Map<Integer, Long> lastIds = new HashMap<>();
    private final Map<Integer, Long> floors = new HashMap<>();

    /** Committed rows by lane and id. */
    private final TreeMap<OutboxRecord.Key, MemoryRow> rows =
            new TreeMap<>(comparingInt(OutboxRecord.Key::lane).thenComparingLong(OutboxRecord.Key::id));

    final MemoryLinks links;
    private final Map<MemoryTransaction, List<AtomicReference<MemoryRow>>> unlinked = new HashMap<>();
    private final MemoryReservations reservations;

    MemoryOutbox(MemoryDatabase database, MemoryLanes lanes, MemoryArchive archive) {
        this.archive = archive;
        this.database = database;
        this.lanes = lanes;
        this.links = new MemoryLinks(database);
        this.reservations = new MemoryReservations(database, this, rows, floors);
    }

    /** Returns the writing side. */
    Outbox writer() {
        return reservations;
    }

    /** Removes a confirmed row and returns it, or null. */
    @Nullable
    MemoryRow removeSent(OutboxRecord.Key key) {
        var gone = rows.remove(key);
        if (gone != null) archive.sent(gone);
        return gone;
    }

    OutboxRecord.Key insert(MemoryTransaction transaction, PendingMessage message) {
        var row = new AtomicReference<>(drawRow(message));
        transaction.add(() -> put(row.get()));
        if (message.linking() != null) {
            unlinked.computeIfAbsent(transaction, none -> new ArrayList<>()).add(row);
            transaction.add(
                    () -> {},
                    () -> unlinked.getOrDefault(transaction, new ArrayList<>()).remove(row));
            transaction.defer(() -> linkAtCommit(transaction));
        }
        return new OutboxRecord.Key(row.get().lane(), row.get().id());
    }

    /** A rollback does not free the id, so that there are gaps. */
    private MemoryRow drawRow(PendingMessage message) {
        int lane = laneOf(message);
        return MemoryRow.fresh(lane, lastIds.merge(lane, 1L, Long::sum), message, database.now());
    }

    /** If a later row of their subject has overtaken them, rows get new ids. */
    void linkAtCommit(MemoryTransaction transaction) throws SQLException {
        var own = unlinked.remove(transaction);
        if (own == null) return;
        links.lockSubjects(transaction, own.stream().map(each -> each.get().pending()));
        var overtaken = new HashSet<@Nullable String>();
        for (var each : own) {
            var row = each.get();
            var subject = row.pending().subject();
            if (ofLane(row.lane())
                    .anyMatch(other -> other.id() > row.id()
                            && Objects.equals(subject, other.pending().subject()))) overtaken.add(subject);
            var linked = row.pending()
                    .linked(links.next(
                            transaction,
                            row.pending(),
                            requireNonNull(row.pending().linking()).hasNewId()));
            each.set(
                    overtaken.contains(subject)
                            ? drawRow(linked)
                            : MemoryRow.fresh(row.lane(), row.id(), linked, row.createdAt()));
        }
    }

    /** Returns whether the message is still in the outbox. */
    boolean holds(URI source, String messageId) {
        return rows.values().stream()
                .map(row -> row.pending().message().properties())
                .anyMatch(each ->
                        messageId.equals(each.messageId()) && source.toString().equals(each.appId()));
    }

    /** Adds a committed row. Nobody may hold the lock of its subject. */
    void put(PendingMessage message) {
        var transaction = new MemoryTransaction(database);
        put(drawRow(message.linking() == null ? message : message.linked(links.next(transaction, message, false))));
        transaction.commit();
    }

    private static int laneOf(PendingMessage message) {
        return Lane.of(
                message.subject(), requireNonNull(message.message().properties().messageId(), "messageId"));
    }

    @Override
    public Claim claim(String owner, List<Position> positions, Limit limit) {
        database.lock();
        try {
            if (rows.isEmpty())
                return new Claim(database.oldestUnderWay(), database.nextId(), isLeased(owner, positions), List.of());
            var now = database.now();
            var filled = new HashSet<Integer>();
            for (var key : rows.keySet()) filled.add(key.lane());
            var mine = positions.stream()
                    .filter(each -> filled.contains(each.lane()) && lanes.isHeld(each.lane(), owner, each.epoch()))
                    .toList();
            var swept = limited(mine, limit, (row, position) -> !row.isHeld() && isIn(position.sweep(), row.id()));
            var wanted = wanted(mine, swept);
            var due = limited(mine, limit, (row, position) -> row.isDue(now));
            long dueLimit = (limit.bytes() + 1) / 2;
            long forDue =
                    Math.min(dueLimit, due.stream().mapToLong(MemoryRow::size).sum());
            var candidates = new ArrayList<>(wanted);
            if (swept.size() < limit.rows())
                candidates.addAll(
                        limited(mine, limit, (row, position) -> !row.isHeld() && row.id() > position.after()));

            var rows = upTo(dueLimit, due);
            rows.addAll(upTo(limit.bytes() - forDue, candidates));
            boolean complete = rows.containsAll(wanted) && swept.size() < limit.rows() && isLeased(owner, positions);
            return new Claim(
                    database.oldestUnderWay(),
                    database.nextId(),
                    complete,
                    rows.stream().map(this::record).toList());
        } finally {
            database.unlock();
        }
    }

    /** Returns whether the owner still holds the lanes of which it requests rows. */
    private boolean isLeased(String owner, List<Position> positions) {
        return positions.stream()
                .allMatch(each -> !each.looksBelow() || lanes.isHeld(each.lane(), owner, each.epoch()));
    }

    private interface Wanted {
        boolean at(MemoryRow row, Position position);
    }

    /** Takes rows from the lanes in turn. */
    private List<MemoryRow> limited(List<Position> mine, Limit limit, Wanted wanted) {
        var lanes = mine.stream()
                .map(position -> ofLane(position.lane())
                        .filter(row -> wanted.at(row, position))
                        .limit(limit.rows())
                        .iterator())
                .toList();
        var rows = new ArrayList<MemoryRow>();
        boolean more = true;
        while (more && rows.size() < limit.rows()) {
            more = false;
            for (var lane : lanes) {
                if (!lane.hasNext() || rows.size() >= limit.rows()) continue;
                rows.add(lane.next());
                more = true;
            }
        }
        return rows;
    }

    private List<MemoryRow> wanted(List<Position> mine, List<MemoryRow> swept) {
        var byId = mine.stream()
                .flatMap(position -> position.ids().stream()
                        .flatMap(id -> Stream.ofNullable(rows.get(new OutboxRecord.Key(position.lane(), id)))))
                .filter(Predicate.not(MemoryRow::isHeld));
        return Stream.concat(byId, swept.stream())
                .distinct()
                .sorted(comparingInt(MemoryRow::lane).thenComparingLong(MemoryRow::id))
                .toList();
    }

    private static boolean isIn(Sweep sweep, long id) {
        return id > sweep.after() && id <= sweep.to();
    }

    /** Returns rows up to this number of bytes, but at least one. */
    private static List<MemoryRow> upTo(long bytes, List<MemoryRow> candidates) {
        var rows = new ArrayList<MemoryRow>();
        long total = 0;
        for (var row : candidates) {
            if (total >= bytes) break;
            rows.add(row);
            total += row.size();
        }
        return rows;
    }

    private OutboxRecord record(MemoryRow row) {
        return new OutboxRecord(
                row.lane(), row.id(), row.pending(), behind(row), row.isHeld(), row.attempts(), age(row.createdAt()));
    }

    private @Nullable Long behind(MemoryRow row) {
        var subject = row.pending().subject();
        if (subject == null) return null;
        return ofLane(row.lane())
                .filter(other -> other.id() < row.id()
                        && other.isInTheWay()
                        && subject.equals(other.pending().subject()))
                .map(MemoryRow::id)
                .reduce((lower, higher) -> higher)
                .orElse(null);
    }

    @Override
    public int remove(String owner, Collection<Settled> settled) {
        database.lock();
        try {
            int removed = 0;
            var held = new ArrayList<MemoryRow>();
            for (var each : settled) {
                var key = each.row().key();
                if (!lanes.isOwned(key.lane(), owner, each.epoch())) continue;
                var gone = removeSent(key);
                if (gone == null) continue;
                removed++;
                if (gone.isHeld()) held.add(gone);
            }
            free(held);
            return removed;
        } finally {
            database.unlock();
        }
    }

    /** Makes rows due that wait for the given ones: twice as many per subject, and twice as many per obstacle. */
    private void free(List<MemoryRow> gone) {
        var now = database.now();
        var next = new ArrayList<MemoryRow>();
        counted(gone, MemoryRow::chain)
                .forEach((chain, count) -> ofLane(chain.lane())
                        .filter(row -> row.isInTheWay() && chain.equals(row.chain()))
                        .limit(2 * count)
                        .forEach(next::add));
        counted(gone, MemoryRow::obstacle)
                .forEach((obstacle, count) ->
                        waitingFor(obstacle, now).limit(2 * count).forEach(next::add));
        for (var row : next) put(row.freed(now));
    }

    private static <K> Map<K, Long> counted(List<MemoryRow> rows, Function<MemoryRow, @Nullable K> key) {
        var counts = new LinkedHashMap<K, Long>();
        for (var row : rows) {
            var each = key.apply(row);
            if (each != null) counts.merge(each, 1L, Long::sum);
        }
        return counts;
    }

    /** Returns the rows that wait for a retry with this obstacle, the next one first. */
    private Stream<MemoryRow> waitingFor(MemoryRow.Obstacle obstacle, Instant now) {
        return ofLane(obstacle.lane())
                .filter(row -> obstacle.equals(row.obstacle())
                        && row.triedAt() != null
                        && row.triedAt().isAfter(now))
                .sorted(comparing(row -> requireNonNull(row.triedAt())));
    }

    private void put(MemoryRow row) {
        rows.put(new OutboxRecord.Key(row.lane(), row.id()), row);
    }

    @Override
    public void hold(String owner, Collection<OutboxRecord.Held> held) {
        database.lock();
        try {
            var now = database.now();
            var lines = new HashMap<MemoryRow.Obstacle, MemoryLine>();
            var givenUp = new ArrayList<MemoryRow>();
            for (var each : held) {
                var row = rows.get(each.key());
                if (row == null || !lanes.isOwned(row.lane(), owner)) continue;
                var next = row.held(each.until(), each.reason(), now);
                if (each.until() instanceof OutboxRecord.Wait.For(var delay)) {
                    var line = lines.computeIfAbsent(
                            requireNonNull(next.obstacle()), obstacle -> MemoryLine.of(waitingFor(obstacle, now), now));
                    next = next.triedAt(line.place(delay));
                }
                put(next);
                if (each.until() instanceof OutboxRecord.Wait.ForAPerson) givenUp.add(row);
            }
            free(givenUp);
        } finally {
            database.unlock();
        }
    }

    /** Frees all rows in one call. */
    @Override
    public Place freeStranded(String owner, Place from) {
        database.lock();
        try {
            var now = database.now();
            firstOfEachLine()
                    .filter(row -> requireNonNull(row.triedAt()).isAfter(now.plus(MemoryLine.APART))
                            && lanes.isOwned(row.lane(), owner))
                    .forEach(row -> put(row.freed(now)));
            var seen = new HashSet<String>();
            for (var row : List.copyOf(rows.values())) {
                var subject = row.pending().subject();
                if (subject == null || !row.isInTheWay() || !lanes.isOwned(row.lane(), owner)) continue;
                if (seen.add(subject) && requireNonNull(row.hold()).until() == null) put(row.freed(now));
            }
            return Place.FIRST;
        } finally {
            database.unlock();
        }
    }

    /** Returns the next row to retry for each obstacle. */
    private Stream<MemoryRow> firstOfEachLine() {
        var first = new HashMap<MemoryRow.Obstacle, MemoryRow>();
        for (var row : rows.values())
            if (row.triedAt() != null)
                first.merge(
                        requireNonNull(row.obstacle()),
                        row,
                        BinaryOperator.minBy(comparing(each -> requireNonNull(each.triedAt()))));
        return first.values().stream();
    }

    @Override
    public Status status() {
        database.lock();
        try {
            var oldest = rows.values().stream()
                    .filter(row -> !row.isGivenUp())
                    .map(MemoryRow::createdAt)
                    .min(Comparator.naturalOrder())
                    .map(this::age)
                    .orElse(null);
            return new Status(rows.size(), oldest, heldBack(), lanes.ownerless());
        } finally {
            database.unlock();
        }
    }

    @Override
    public long waiting(long limit) {
        database.lock();
        try {
            return waiting().limit(limit).count();
        } finally {
            database.unlock();
        }
    }

    /** The caller holds the lock of the database. */
    Stream<MemoryBacklogs.Waiting> waiting() {
        return rows.values().stream()
                .filter(row -> !row.isGivenUp())
                .map(row -> new MemoryBacklogs.Waiting(Backlog.Place.OUTBOX, "", row.createdAt()));
    }

    /** Returns a trouble for each held or given-up row, except those that only wait behind others. */
    List<Trouble> troubles() {
        database.lock();
        try {
            return rows.values().stream()
                    .filter(row -> row.triedAt() != null || row.isGivenUp())
                    .map(row -> (row.isGivenUp() ? TroubleKind.ROWS_GIVEN_UP : TroubleKind.ROWS_HELD)
                            .at(type(row), 1, requireNonNull(row.hold()).reason()))
                    .toList();
        } finally {
            database.unlock();
        }
    }

    private Duration age(Instant since) {
        return Duration.between(since, database.now());
    }

    private List<HeldBack> heldBack() {
        var counted = new HashMap<HeldBack, Long>();
        for (var row : rows.values())
            if (row.hold() != null)
                counted.merge(
                        new HeldBack(
                                type(row), row.hold().reason(), 0, row.hold().forAPerson()),
                        1L,
                        Long::sum);
        return counted.entrySet().stream()
                .map(each -> new HeldBack(
                        each.getKey().type(),
                        each.getKey().reason(),
                        each.getValue(),
                        each.getKey().givenUp()))
                .sorted(comparingLong(HeldBack::rows)
                        .reversed()
                        .thenComparing(HeldBack::type)
                        .thenComparing(HeldBack::reason))
                .limit(100)
                .toList();
    }

    private static String type(MemoryRow row) {
        return requireNonNull(row.pending().message().properties().type(), "type");
    }

    @Override
    public void storeFloors(String owner, Collection<Floor> given) {
        database.lock();
        try {
            for (var floor : given)
                if (lanes.isOwned(floor.lane(), owner, floor.epoch()))
                    floors.put(
                            floor.lane(),
                            ofLane(floor.lane())
                                    .filter(MemoryRow::isHeld)
                                    .map(row -> row.id() - 1)
                                    .reduce(floor.id(), Math::min));
        } finally {
            database.unlock();
        }
    }

    @Override
    public List<Floor> takeFloors(String owner, Collection<Integer> taken) {
        database.lock();
        try {
            return taken.stream()
                    .filter(lane -> lanes.isOwned(lane, owner))
                    .map(lane -> new Floor(lane, lanes.epoch(lane), floors.getOrDefault(lane, 0L)))
                    .toList();
        } finally {
            database.unlock();
        }
    }

    private Stream<MemoryRow> ofLane(int lane) {
        return rows.subMap(new OutboxRecord.Key(lane, 0), new OutboxRecord.Key(lane + 1, 0)).values().stream();
    }
}
