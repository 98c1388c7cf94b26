package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import dev.tidings.Trouble;
import dev.tidings.internal.saga.SagaViews;
import dev.tidings.internal.saga.SagaViews.FailingRow;
import dev.tidings.internal.saga.SagaViews.TransitionRow;
import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.store.Backlog;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sagas in memory. A log entry contains the whole new state, not only its changed members. Guarded by the database. */
final class MemorySagas extends SagasOneByOne implements Sagas {

    private final MemoryDatabase database;
    private Predicate<String> isHeld = saga -> false;
    private final MemoryOutbox outbox;
    private final MemoryLocks<UUID> locks = new MemoryLocks<>();
    private final MemoryLocks<Key> keyLocks = new MemoryLocks<>();
    private final Map<UUID, Row> rows = new LinkedHashMap<>();
    private final Map<Key, Map<String, UUID>> idsByTenant = new HashMap<>();
    private final Map<UUID, KeptSaga> uncommitted = new HashMap<>();
    private final Map<UUID, Origin> origins = new HashMap<>();

    MemorySagas(MemoryDatabase database, MemoryOutbox outbox) {
        this.database = database;
        this.outbox = outbox;
    }

    private record Key(String name, String key) {}

    private record Row(
            KeptSaga saga,
            @Nullable Asked asked,
            @Nullable Failing failing,
            Instant begun,
            Instant changed,
            List<SagaTransition> log) {

        Row asked(Asked other, Instant now) {
            return new Row(saga.dueAt(now), other, failing, begun, changed, log);
        }

        Row putOff(Duration pause, String why, Instant now) {
            int before = failing == null ? 0 : failing.times();
            var due = now.plus(pause.multipliedBy(1L << Math.min(before, 6)));
            return new Row(saga.dueAt(due), asked, new FailingRow(before + 1, now, why), begun, changed, log);
        }
    }

    @Override
    public boolean begin(Connection connection, KeptSaga saga, @Nullable Entry entry, Origin origin)
            throws SQLException {
        var key = new Key(saga.name(), saga.key());
        return MemoryConnection.write(database, connection, transaction -> {
            keyLocks.take(transaction, key);
            if (rows.containsKey(saga.id()) || holderOf(key, origin.tenant()) != null) return false;
            var now = database.now();
            var log = entry == null ? List.<SagaTransition>of() : List.of(transition(now, entry, saga, null));
            uncommitted.put(saga.id(), saga);
            origins.put(saga.id(), origin);
            transaction.add(new MemoryTransaction.Change() {
                @Override
                public void commit() {
                    uncommitted.remove(saga.id());
                    idsByTenant.computeIfAbsent(key, any -> new TreeMap<>()).put(origin.tenant(), saga.id());
                    rows.put(saga.id(), new Row(saga, null, null, now, now, log));
                }

                @Override
                public void rollBack() {
                    uncommitted.remove(saga.id());
                    origins.remove(saga.id());
                }
            });
            return true;
        });
    }

    @Override
    public @Nullable String context(Connection connection, UUID id) throws SQLException {
        return MemoryConnection.<@Nullable String>write(
                database, connection, transaction -> originOf(id).context());
    }

    private Origin originOf(UUID id) {
        return origins.getOrDefault(id, Origin.UNKNOWN);
    }

    private Map<String, UUID> idsOf(Key key) {
        return idsByTenant.getOrDefault(key, Map.of());
    }

    private @Nullable UUID holderOf(Key key, String tenant) {
        return idsOf(key).entrySet().stream()
                .filter(each -> tenant.isEmpty()
                        || each.getKey().isEmpty()
                        || each.getKey().equals(tenant))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable Begun begun(Connection connection, String name, String key, String tenant) throws SQLException {
        return MemoryConnection.<@Nullable Begun>write(database, connection, transaction -> {
            var id = holderOf(new Key(name, key), tenant);
            if (id == null) return null;
            var row = requireNonNull(rows.get(id));
            var eventId = row.log().isEmpty() ? null : row.log().getFirst().causeId();
            return new Begun(id, row.saga().status(), eventId, originOf(id).stateHash());
        });
    }

    private static SagaTransition transition(Instant now, Entry entry, KeptSaga after, @Nullable String changed) {
        return new TransitionRow(
                now, entry.cause(), entry.causeId(), entry.from(), after.status(), entry.steps(), changed);
    }

    @Override
    public @Nullable Locked lock(Connection connection, UUID id) throws SQLException {
        return MemoryConnection.<@Nullable Locked>write(database, connection, transaction -> {
            if (!rows.containsKey(id)) return null;
            locks.take(transaction, id);
            var row = requireNonNull(rows.get(id));
            return new Locked(row.saga(), row.asked());
        });
    }

    @Override
    public @Nullable Locked lockIfFree(Connection connection, UUID id) throws SQLException {
        return MemoryConnection.<@Nullable Locked>write(database, connection, transaction -> {
            if (!rows.containsKey(id) || locks.isTakenFrom(transaction, id)) return null;
            locks.take(transaction, id);
            var row = requireNonNull(rows.get(id));
            return new Locked(row.saga(), row.asked());
        });
    }

    @Override
    public boolean applyRequest(Connection connection, KeptSaga saga, @Nullable Entry entry) throws SQLException {
        return change(connection, saga, entry, true);
    }

    @Override
    public boolean change(Connection connection, KeptSaga saga, @Nullable Entry entry) throws SQLException {
        return change(connection, saga, entry, false);
    }

    private boolean change(Connection connection, KeptSaga saga, @Nullable Entry entry, boolean heard)
            throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            locks.take(transaction, saga.id());
            var before = begun(saga.id());
            if (before == null || before.revision() != saga.revision()) return false;
            transaction.add(() -> rows.computeIfPresent(saga.id(), (id, same) -> changed(same, saga, entry, heard)));
            return true;
        });
    }

    /** Returns a saga, even if its start has not committed yet. The caller holds the lock of the database. */
    @Nullable
    KeptSaga begun(UUID id) {
        var row = rows.get(id);
        return row == null ? uncommitted.get(id) : row.saga();
    }

    void lockRow(MemoryTransaction transaction, UUID id) throws SQLException {
        locks.take(transaction, id);
    }

    /**
     * Deletes the sagas that ended before a horizon, and returns their ids. If the id of its start event is not old, a
     * saga keeps its key under version 0, so that this event starts nothing.
     */
    Set<UUID> forget(Instant horizon, Predicate<String> isOld) {
        var gone = new HashSet<UUID>();
        for (var row : List.copyOf(rows.values())) {
            var saga = row.saga();
            if (saga.version() == 0
                    || !saga.status().hasEnded()
                    || !row.changed().isBefore(horizon)
                    || locks.isTaken(saga.id())) continue;
            gone.add(saga.id());
            origins.computeIfPresent(saga.id(), (id, whole) -> new Origin(null, whole.tenant(), whole.stateHash()));
            var start = row.log().isEmpty() ? null : row.log().getFirst().causeId();
            if (start != null && isOld.test(start)) {
                rows.remove(saga.id());
                origins.remove(saga.id());
                idsOf(new Key(saga.name(), saga.key())).values().remove(saga.id());
            } else {
                var empty = new KeptSaga(
                        saga.id(),
                        saga.name(),
                        0,
                        saga.key(),
                        saga.status(),
                        "{}",
                        KeptProgress.NONE,
                        null,
                        saga.correlationId(),
                        saga.revision());
                rows.put(saga.id(), new Row(empty, null, null, row.begun(), row.changed(), List.of()));
            }
        }
        return gone;
    }

    /** The caller holds the lock of the database. */
    List<Trouble> troubles(Instant now) {
        var all = new ArrayList<Trouble>();
        for (var row : rows.values()) {
            var saga = row.saga();
            if (saga.status() == SagaStatus.STUCK) all.add(TroubleKind.SAGAS_STUCK.at(saga.name(), 1, ""));
            if (row.failing() != null && row.failing().times() >= TroubleRecords.FAILURES)
                all.add(TroubleKind.SAGAS_FAILING.at(saga.name(), 1, ""));
            if (saga.due() != null)
                MemoryTroubles.ifLate(TroubleKind.SAGAS_OVERDUE, saga.name(), saga.due(), now)
                        .forEach(all::add);
        }
        return all;
    }

    /** Adds an entry to the log of a locked saga. Of the saga itself, only the revision changes. */
    void note(MemoryTransaction transaction, UUID id, String cause, String causeId, String steps) {
        transaction.add(() -> rows.computeIfPresent(id, (same, row) -> {
            var saga = row.saga();
            var log = new ArrayList<>(row.log());
            log.add(transition(database.now(), new Entry(cause, causeId, saga.status(), steps), saga, null));
            return new Row(saga.revised(), row.asked(), row.failing(), row.begun(), row.changed(), List.copyOf(log));
        }));
    }

    private Row changed(Row before, KeptSaga saga, @Nullable Entry entry, boolean heard) {
        boolean asks = before.asked() != null && !heard;
        var now = database.now();
        var after = saga.dueAt(asks ? now : laterOnlyIfItHasCome(before.saga().due(), saga.due(), now))
                .revised();
        var log = new ArrayList<>(before.log());
        var state = before.saga().state().equals(saga.state()) ? null : saga.state();
        if (entry != null) log.add(transition(now, entry, saga, state));
        return new Row(after, asks ? before.asked() : null, null, before.begun(), now, List.copyOf(log));
    }

    /**
     * Returns the earlier time if both are in the future. PostgreSQL does the same to spare its indexes. The saga then
     * wakes once too often.
     */
    private static @Nullable Instant laterOnlyIfItHasCome(
            @Nullable Instant before, @Nullable Instant due, Instant now) {
        boolean stays = before != null && due != null && before.isAfter(now) && before.isBefore(due);
        return stays ? before : due;
    }

    @Override
    public boolean mayWait(Connection connection, URI source, String messageId) {
        database.lock();
        try {
            return outbox.holds(source, messageId);
        } finally {
            database.unlock();
        }
    }

    /** @param isHeld takes the name of a saga. Call it before the first use */
    void holdTimersWhile(Predicate<String> isHeld) {
        this.isHeld = isHeld;
    }

    @Override
    public Due due(Collection<Definition> definitions, int limit) {
        var free =
                definitions.stream().filter(each -> !isHeld.test(each.name())).toList();
        database.lock();
        try {
            var now = database.now();
            var waiting = rows.values().stream()
                    .map(Row::saga)
                    .filter(saga -> saga.due() != null && free.contains(new Definition(saga.name(), saga.version())))
                    .sorted(comparing(MemorySagas::dueAt))
                    .toList();
            var ids = waiting.stream()
                    .filter(saga -> !dueAt(saga).isAfter(now))
                    .limit(limit)
                    .map(KeptSaga::id)
                    .toList();
            var next = waiting.stream()
                    .map(MemorySagas::dueAt)
                    .filter(due -> due.isAfter(now))
                    .findFirst()
                    .map(due -> Duration.between(now, due))
                    .orElse(null);
            return new Due(ids, now, next);
        } finally {
            database.unlock();
        }
    }

    private static Instant dueAt(KeptSaga saga) {
        return requireNonNull(saga.due());
    }

    @Override
    public void putOff(UUID id, Duration pause, String why) {
        database.lock();
        try {
            rows.computeIfPresent(
                    id, (same, row) -> row.saga().due() == null ? row : row.putOff(pause, why, database.now()));
        } finally {
            database.unlock();
        }
    }

    @Override
    public List<Unended> unended() {
        database.lock();
        try {
            record Version(String name, int version) {}
            return rows.values().stream()
                    .map(Row::saga)
                    .filter(saga -> !saga.status().hasEnded())
                    .collect(Collectors.groupingBy(
                            saga -> new Version(saga.name(), saga.version()), Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(each -> new Unended(each.getKey().name(), each.getKey().version(), each.getValue()))
                    .sorted(comparing(Unended::name).thenComparingInt(Unended::version))
                    .toList();
        } finally {
            database.unlock();
        }
    }

    @Override
    public List<KeptSaga> samples(Definition definition, int limit) {
        database.lock();
        try {
            var all = rows.values().stream()
                    .map(Row::saga)
                    .filter(saga ->
                            !saga.status().hasEnded() && definition.equals(new Definition(saga.name(), saga.version())))
                    .sorted(comparing(KeptSaga::id))
                    .toList();
            return Stream.concat(
                            all.stream().limit(limit), all.reversed().stream().limit(limit))
                    .toList();
        } finally {
            database.unlock();
        }
    }

    @Override
    public @Nullable SagaView find(String name, String key) {
        database.lock();
        try {
            return SagaViews.onlyOne(idsOf(new Key(name, key)).values().stream()
                    .map(id -> requireNonNull(find(id)))
                    .toList());
        } finally {
            database.unlock();
        }
    }

    @Override
    public @Nullable SagaView find(String name, String key, String tenant) {
        database.lock();
        try {
            var id = idsOf(new Key(name, key)).get(tenant);
            return id == null ? null : find(id);
        } finally {
            database.unlock();
        }
    }

    @Override
    public @Nullable SagaView find(UUID id) {
        database.lock();
        try {
            var row = rows.get(id);
            return row == null ? null : view(row);
        } finally {
            database.unlock();
        }
    }

    /** The caller holds the lock of the database. */
    Stream<MemoryBacklogs.Waiting> waiting(Instant now) {
        return rows.values().stream().flatMap(row -> {
            var saga = row.saga();
            var due = saga.due();
            var waits = new ArrayList<MemoryBacklogs.Waiting>();
            if (due != null && due.isBefore(now))
                waits.add(new MemoryBacklogs.Waiting(Backlog.Place.SAGAS, saga.name(), due));
            if (!saga.status().hasEnded())
                waits.add(new MemoryBacklogs.Waiting(Backlog.Place.ACTIVE_SAGAS, saga.name(), row.begun()));
            if (saga.status() == SagaStatus.STUCK)
                waits.add(new MemoryBacklogs.Waiting(Backlog.Place.STUCK_SAGAS, saga.name(), row.changed()));
            return waits.stream();
        });
    }

    private static SagaView view(Row row) {
        return SagaViews.of(row.saga(), row.failing(), row.begun(), row.changed());
    }

    @Override
    public List<SagaView> list(SagaFilter filter, int limit) {
        database.lock();
        try {
            return rows.values().stream()
                    .filter(row -> filter.name() == null
                            || filter.name().equals(row.saga().name()))
                    .filter(row -> filter.status() == null
                            || filter.status() == row.saga().status())
                    .sorted(comparing((Row row) -> row.saga().id()).reversed())
                    .limit(limit)
                    .map(MemorySagas::view)
                    .toList();
        } finally {
            database.unlock();
        }
    }

    @Override
    public List<SagaTransition> log(UUID id) {
        database.lock();
        try {
            var row = rows.get(id);
            return row == null ? List.of() : row.log();
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean request(UUID id, SagaRequest request, String why) {
        return DatabaseOutage.ask(() -> asked(id, request, why));
    }

    private boolean asked(UUID id, SagaRequest request, String why) throws SQLException {
        database.lock();
        try {
            while (locks.isTaken(id)) database.awaitAnEnd();
            var row = rows.get(id);
            if (row == null || !request.isFor(row.saga().status())) return false;
            rows.put(id, row.asked(new Asked(request, why), database.now()));
            return true;
        } finally {
            database.unlock();
        }
    }
}
