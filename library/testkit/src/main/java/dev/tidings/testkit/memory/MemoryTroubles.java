package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.nullsFirst;
import static java.util.Comparator.reverseOrder;
import static java.util.Objects.requireNonNull;

import dev.tidings.Trouble;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.store.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** The troubles of the work in memory, by the rules of the function {@code troubles} in PostgreSQL. */
record MemoryTroubles(MemoryDatabase database, MemoryParts parts) implements TroubleRecords {

    private static final Duration LATE_AFTER = Duration.ofMinutes(1);

    /** The places at which a backlog is a trouble once its oldest entry is late. */
    private static final Map<Backlog.Place, TroubleKind> OLD_BACKLOGS = Map.of(
            Backlog.Place.OUTBOX, TroubleKind.OUTBOX_OLD, Backlog.Place.PROJECTIONS, TroubleKind.PROJECTION_BEHIND);

    static Stream<Trouble> ifLate(TroubleKind kind, String name, Instant since, Instant now) {
        var age = Duration.between(since, now);
        return age.compareTo(LATE_AFTER) > 0 ? Stream.of(kind.late(name, 1, age)) : Stream.empty();
    }

    @Override
    public List<Trouble> find() {
        var all = new ArrayList<>(parts.cursors.troubles());
        for (var pause : parts.pauses().list()) all.add(TroubleKind.QUEUE_PAUSED.at(pause.queue(), 1, pause.why()));
        database.change(() -> {
            var now = database.now();
            all.addAll(parts.records.troubles());
            parts.kept
                    .rows(UnhandledFilter.ALL)
                    .flatMap(row -> ofStored(row, now))
                    .forEach(all::add);
            all.addAll(parts.sagas.troubles(now));
            all.addAll(parts.projections.troubles(now));
            all.addAll(oldBacklogs());
            all.addAll(missingVersions());
            parts.lanes.ownerless().forEach(lane -> all.add(TroubleKind.LANES_OWNERLESS.at("", 1, "")));
            parts.recurrences.overdue(now).forEach(all::add);
            parts.schedule
                    .waiting(now)
                    .flatMap(each -> ifLate(TroubleKind.SCHEDULE_OVERDUE, "", each.since(), now))
                    .forEach(all::add);
        });
        return summed(all);
    }

    private Stream<Trouble> ofStored(MemoryUnhandledRow row, Instant now) {
        return switch (row.state) {
            case DEAD ->
                Stream.of(TroubleKind.DEAD_LETTERS.at(
                        row.queue(), 1, requireNonNull(row.failure).reason()));
            case RETRY -> parts.kept.isFirst(row) ? ofRetry(row, now) : Stream.empty();
            case BEHIND -> ofFollower(row, now);
            case DISCARDED -> Stream.empty();
        };
    }

    private static Stream<Trouble> ofRetry(MemoryUnhandledRow row, Instant now) {
        var reason = row.isSuspect() ? "an attempt never ended" : "";
        return ifLate(TroubleKind.RETRIES_STUCK, row.queue(), requireNonNull(row.dueAt), now)
                .map(late -> new Trouble(late.code(), late.name(), 1, late.age(), reason));
    }

    private Stream<Trouble> ofFollower(MemoryUnhandledRow row, Instant now) {
        var first = parts.kept
                .chain(row.queue(), requireNonNull(row.message.subject()))
                .filter(each -> each.holdsUp(row.message.place(), row.id))
                .findFirst()
                .orElse(row);
        var age = Duration.between(row.publishedAt(), now);
        return switch (first.state) {
            case DEAD -> Stream.of(TroubleKind.SUBJECTS_BLOCKED.at(row.queue(), 1, ""));
            case BEHIND, DISCARDED ->
                first.waitsUntil == null && parts.kept.isFirst(first)
                        ? Stream.of(TroubleKind.RETRIES_STUCK.at(row.queue(), 1, ""))
                        : Stream.empty();
            case RETRY ->
                age.toMinutes() >= 10 ? Stream.of(TroubleKind.SUBJECTS_LATE.late(row.queue(), 1, age)) : Stream.empty();
        };
    }

    private List<Trouble> oldBacklogs() {
        var all = new ArrayList<Trouble>();
        for (var backlog : parts.backlogs()) {
            var kind = OLD_BACKLOGS.get(backlog.place());
            var age = backlog.oldest();
            if (kind != null && age != null && age.compareTo(LATE_AFTER) > 0)
                all.add(kind.late(backlog.name(), backlog.count(), age));
        }
        return all;
    }

    /** Finds nothing if no instance runs. */
    private List<Trouble> missingVersions() {
        var running = parts.services.instances();
        var queues = running.stream().flatMap(each -> each.queues().stream()).toList();
        return parts.sagas.unended().stream()
                .filter(each -> !running.isEmpty()
                        && !queues.contains("saga." + each.name() + "." + each.version() + ".replies"))
                .map(each ->
                        TroubleKind.SAGA_VERSION_MISSING.at(each.name(), each.count(), "version " + each.version()))
                .toList();
    }

    private static List<Trouble> summed(List<Trouble> troubles) {
        var older = BinaryOperator.<Trouble>maxBy(comparing(Trouble::age, nullsFirst(naturalOrder())));
        var sums = new HashMap<List<String>, Trouble>();
        for (var each : troubles)
            sums.merge(
                    List.of(each.code(), each.name(), each.reason()),
                    each,
                    (sum, more) -> new Trouble(
                            sum.code(),
                            sum.name(),
                            sum.count() + more.count(),
                            older.apply(sum, more).age(),
                            sum.reason()));
        return sums.values().stream()
                .sorted(comparing(Trouble::code)
                        .thenComparing(Trouble::count, reverseOrder())
                        .thenComparing(Trouble::name)
                        .thenComparing(Trouble::reason))
                .toList();
    }

    /** Keeps nothing, because only the operator's tools read notes, in PostgreSQL. */
    @Override
    public void note(String instance, List<Trouble> troubles, Duration validity) {}

    @Override
    public List<Lease> leases() {
        return database.guarded(() -> parts.lanes.living().entrySet().stream()
                .map(each -> new Lease(each.getKey(), each.getValue()))
                .toList());
    }

    @Override
    public String address() {
        return "memory";
    }
}
