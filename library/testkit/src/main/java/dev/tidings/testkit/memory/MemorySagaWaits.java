package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The waits of sagas and their events, in memory.  Guarded by the database. */
final class MemorySagaWaits implements SagaWaits {

    private static final int MOST_LATE = 10;
    private static final Duration ANNOUNCEMENT_LASTS = Duration.ofMinutes(1);

    private final MemoryDatabase database;
    private final MemorySagas sagas;
    private final MemorySharedLocks<Key> locks = new MemorySharedLocks<>();
    private final MemoryLocks<Match> takers = new MemoryLocks<>();
    private final MemoryTable<WaitId, WaitRow> waits = new MemoryTable<>();
    private final MemoryTable<Long, EventRow> events = new MemoryTable<>();
    private final Map<StepId, Announcement> announcements = new HashMap<>();
    private final MemoryLocks<SagaStore.Definition> versionLocks = new MemoryLocks<>();
    private final MemoryTable<SagaStore.Definition, Boolean> behind = new MemoryTable<>();
    private long lastPosition;

    MemorySagaWaits(MemoryDatabase database, MemorySagas sagas) {
        this.database = database;
        this.sagas = sagas;
    }

    private record Key(String saga, String key) {}

    private record WaitId(UUID saga, String step) {}

    private record StepId(String saga, int version, String step) {}

    private record Announcement(Declared step, Instant at) {}

    private record Identity(URI source, String id) {}

    /** A late event, as the saga's log names it. */
    private record Late(String type, String id) {}

    /** @param seen the last position that the closed wait has seen */
    private record Ending(@Nullable Identity counted, long seen, Set<Late> late) {

        static final Ending NONE = new Ending(null, 0, Set.of());
    }

    private record WaitRow(
            UUID saga, @Nullable Match match, List<String> types, Instant since, boolean isOpen, Ending ending) {

        boolean isInTimeFor(EventRow event) {
            return event.match().equals(match) && !event.expires().isBefore(since);
        }

        WaitRow closed(Ending end) {
            return new WaitRow(saga, end.late().size() < MOST_LATE ? match : null, types, since, false, end);
        }
    }

    private record EventRow(long position, Match match, Event event, Instant expires) {

        Kept kept() {
            return new Kept(position, match.key(), event.message());
        }

        Identity identity() {
            return new Identity(event.source(), event.id());
        }
    }

    /** Ignores the limit, because only an operator's queries read it. */
    @Override
    public boolean open(Connection connection, UUID saga, Declared step, @Nullable String key, @Nullable Instant until)
            throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            if (key != null) locks.share(transaction, new Key(step.saga(), key));
            var id = new WaitId(saga, step.step());
            if (waits.get(transaction, id) != null)
                throw new SQLException("saga " + saga + " has waited at " + step.step() + " before", "23505");
            var match = key == null ? null : new Match(step.saga(), step.step(), key);
            var wait = new WaitRow(saga, match, step.types(), database.now(), true, Ending.NONE);
            waits.put(transaction, id, wait);
            return fitting(transaction, wait, 0).findAny().isPresent();
        });
    }

    @Override
    public Next next(Connection connection, UUID saga, Declared step, long after) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            var wait = waits.get(transaction, new WaitId(saga, step.step()));
            var event = wait == null
                    ? null
                    : fitting(transaction, wait, after)
                            .findFirst()
                            .map(EventRow::kept)
                            .orElse(null);
            return new Next(
                    event, behind.get(transaction, new SagaStore.Definition(step.saga(), step.version())) != null);
        });
    }

    private Stream<EventRow> fitting(MemoryTransaction transaction, WaitRow wait, long after) {
        return kept(transaction, wait.match())
                .filter(row -> row.position() > after && wait.isInTimeFor(row))
                .filter(row -> hasType(wait, row) && !hasBegun(wait.saga(), row.event()))
                .filter(row -> !hasCounted(transaction, wait.saga(), row.identity()));
    }

    private boolean hasType(WaitRow wait, EventRow row) {
        var type = row.event().type();
        if (wait.types().contains(type)) return true;
        var announced = announcements.get(new StepId(
                row.match().saga(), waiter(wait).version(), row.match().step()));
        return announced != null && announced.step().types().contains(type);
    }

    private boolean hasBegun(UUID saga, Event event) {
        return sagas.log(saga).stream()
                .anyMatch(entry -> entry.from() == null
                        && entry.cause().equals(event.type())
                        && event.id().equals(entry.causeId()));
    }

    private boolean hasCounted(MemoryTransaction transaction, UUID saga, Identity event) {
        return waits.rows(transaction)
                .anyMatch(wait ->
                        wait.saga().equals(saga) && event.equals(wait.ending().counted()));
    }

    private Stream<EventRow> kept(MemoryTransaction transaction, @Nullable Match match) {
        return events.rows(transaction)
                .filter(row -> row.match().equals(match))
                .sorted(comparingLong(EventRow::position));
    }

    @Override
    public void close(Connection connection, UUID saga, String step, long counted) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            sagas.lockRow(transaction, saga);
            var id = new WaitId(saga, step);
            var wait = waits.get(transaction, id);
            if (wait != null) waits.put(transaction, id, wait.closed(end(transaction, wait, step, counted)));
            return true;
        });
    }

    /** Adds the new late events of a wait to its saga's log. */
    private Ending end(MemoryTransaction transaction, WaitRow wait, String step, long position) {
        var before = wait.ending();
        var event = events.get(transaction, position);
        var counted = event == null ? before.counted() : event.identity();
        var late = new HashSet<>(before.late());
        for (var row : fitting(transaction, wait, before.seen()).toList()) {
            var entry = new Late(row.event().type(), row.event().id());
            if (late.size() < MOST_LATE && !row.identity().equals(counted) && late.add(entry))
                sagas.note(transaction, wait.saga(), entry.type(), entry.id(), step + ": no longer waiting");
        }
        long seen =
                kept(transaction, wait.match()).mapToLong(EventRow::position).reduce(before.seen(), Math::max);
        return new Ending(counted, seen, late);
    }

    @Override
    public void keep(Connection connection, Match match, Event event, Duration time) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            locks.take(transaction, new Key(match.saga(), match.key()));
            keepAt(connection, match, event, time, ++lastPosition);
            return true;
        });
    }

    @Override
    public void keepAt(Connection connection, Match match, Event event, Duration time, long position)
            throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            locks.take(transaction, new Key(match.saga(), match.key()));
            events.put(
                    transaction,
                    position,
                    new EventRow(position, match, event, database.now().plus(time)));
            return true;
        });
    }

    @Override
    public @Nullable Kept take(Connection connection, Match match) throws SQLException {
        return MemoryConnection.<@Nullable Kept>write(database, connection, transaction -> {
            takers.take(transaction, match);
            var first = kept(transaction, match).findFirst();
            first.ifPresent(row -> events.remove(transaction, row.position()));
            return first.map(EventRow::kept).orElse(null);
        });
    }

    /** Compares ids as texts, because {@link UUID#compareTo} is signed and PostgreSQL's order is not. */
    @Override
    public List<Waiter> waiters(Connection connection, Match match, @Nullable UUID after, int limit)
            throws SQLException {
        var from = after == null ? "" : after.toString();
        return MemoryConnection.write(
                database,
                connection,
                transaction -> waits.rows(transaction)
                        .filter(wait -> match.equals(wait.match())
                                && wait.saga().toString().compareTo(from) > 0)
                        .sorted(comparing(wait -> wait.saga().toString()))
                        .limit(limit)
                        .map(this::waiter)
                        .toList());
    }

    private Waiter waiter(WaitRow wait) {
        var saga = requireNonNull(sagas.begun(wait.saga()), "the saga of a wait");
        return new Waiter(saga.id(), saga.version(), saga.correlationId(), wait.isOpen());
    }

    @Override
    public List<SagaStore.Definition> announce(List<Declared> steps) {
        return database.guarded(() -> {
            for (var step : steps)
                announcements.put(
                        new StepId(step.saga(), step.version(), step.step()), new Announcement(step, database.now()));
            return List.copyOf(behind.committed().keySet());
        });
    }

    @Override
    public void setBehind(Connection connection, SagaStore.Definition version, boolean isBehind) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            versionLocks.take(transaction, version);
            if (isBehind) behind.put(transaction, version, true);
            else behind.remove(transaction, version);
            return true;
        });
    }

    @Override
    public List<Version> versionsBesides(String saga, List<Integer> known) {
        return database.guarded(() -> {
            var byVersion = new TreeMap<Integer, List<Announcement>>();
            for (var each : announcements.values()) {
                var step = each.step();
                if (step.saga().equals(saga)
                        && !known.contains(step.version())
                        && !step.types().isEmpty())
                    byVersion
                            .computeIfAbsent(step.version(), number -> new ArrayList<>())
                            .add(each);
            }
            return byVersion.entrySet().stream()
                    .map(each -> version(saga, each.getKey(), each.getValue()))
                    .toList();
        });
    }

    private Version version(String saga, int number, List<Announcement> steps) {
        return new Version(
                number,
                steps.stream()
                        .flatMap(each -> each.step().types().stream())
                        .sorted()
                        .toList(),
                steps.stream()
                        .anyMatch(each -> each.at().plus(ANNOUNCEMENT_LASTS).isAfter(database.now())),
                sagas.unended().stream().anyMatch(each -> each.name().equals(saga) && each.version() == number));
    }

    void forgetWaitsOf(Set<UUID> deleted) {
        waits.committed().keySet().removeIf(id -> deleted.contains(id.saga()));
    }

    @Override
    public boolean forget(int limit) {
        database.lock();
        try {
            var now = database.now();
            var expired = events.committed().values().stream()
                    .filter(row -> !row.expires().isAfter(now) && !isNeeded(row))
                    .limit(limit)
                    .toList();
            expired.forEach(row -> events.committed().remove(row.position()));
            return expired.size() == limit;
        } finally {
            database.unlock();
        }
    }

    private boolean isNeeded(EventRow event) {
        return waits.committed().values().stream()
                .anyMatch(wait -> wait.isInTimeFor(event) && wait.ending().seen() < event.position());
    }
}
