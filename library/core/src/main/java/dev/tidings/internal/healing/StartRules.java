package dev.tidings.internal.healing;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.cursor.CursorRecords.Snapshot;
import dev.tidings.internal.cursor.CursorRecords.Stored;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.cursor.QueueCursors.Consent;
import dev.tidings.internal.cursor.QueueCursors.Past;
import dev.tidings.internal.cursor.Start;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides since when a queue is owed the messages of each binding (ADR 57). It changes nothing.
 *
 * @param builtAt when this instance was built. Its own code may publish from then on
 */
record StartRules(HealedQueue queue, Snapshot store, Instant builtAt, Sight sight) {

    /** Two instances that start together may both create the queue. */
    private static final Duration FIRST_START = Duration.ofSeconds(30);

    /** The program that has read a queue may come back so long after the takeover. */
    private static final Duration TAKEOVER = Duration.ofDays(1);

    private static final Duration SHORTEST_ROLLBACK = Duration.ofMinutes(1);
    private static final Duration FORGETS_PUBLISHER = Duration.ofDays(30);

    /** Who reads the queue besides the instances of this store. */
    enum Others {
        NONE,
        SOME,
        UNKNOWN
    }

    /**
     * What this instance has seen.
     *
     * @param isCreated whether the broker has lacked the queue
     * @param wasCreated whether an earlier look has shown that Tidings created the queue. A failover may lose that record
     * @param isStarting whether it is the first look of this instance at the queue
     */
    record Sight(boolean isCreated, boolean wasCreated, Others others, boolean isStarting, boolean hasRandomIds) {}

    QueueCursors next() {
        var stored = store.of(queue.name());
        var state = stored == null ? first() : stored.state();
        var cursors = state.cursors().stream()
                .filter(each -> each.heard().at().plus(FORGETS_PUBLISHER).isAfter(store.now()))
                .toList();
        var role = sight.isStarting() || allHeal() ? queue.role() : state.role();
        var next = new QueueCursors(role, state.starts(), cursors, pastOf(state), state.consent());
        var starts = new LinkedHashMap<String, Start>();
        for (var each : state.starts()) starts.put(each.name(), each);
        for (var declared : queue.starts()) {
            var known = starts.get(declared.name());
            if (known != null && !(known.isUnbound() && sight.isStarting())) continue;
            next = next.withStarts(
                    starts.values().stream().filter(each -> !each.equals(known)).toList());
            var former = formerOf(declared);
            starts.put(
                    declared.name(),
                    former == null
                            ? added(declared, state)
                            : inherited(requireNonNull(former.startOf(declared.name()))));
            if (former != null) next = withCursorsOf(former, declared, next);
        }
        boolean mustWait = !allHeal() || isSharedWithProgram(state);
        starts.replaceAll(
                (name, start) -> start.isUnbound() ? start : mustWait ? start.from(null, null) : begun(start, state));
        return next.withStarts(List.copyOf(starts.values()));
    }

    private QueueCursors first() {
        var past = new Past(store.now(), false, null, false, store.server(), Instant.EPOCH, null);
        return new QueueCursors(queue.role(), List.of(), List.of(), past, Consent.NONE);
    }

    private Past pastOf(QueueCursors state) {
        var past = state.past();
        boolean isNew = isNew(state);
        boolean hasArrived = sight.isStarting() && !past.server().equals(store.server());
        return new Past(
                past.recordedAt(),
                past.wasCreated() || sight.wasCreated() || (sight.isCreated() && isNew),
                sight.isCreated() && !isNew ? store.now() : past.vanishedAt(),
                past.hasRandomIds() || sight.hasRandomIds(),
                store.server(),
                hasArrived ? store.now() : past.arrivedAt(),
                mayFollowRollback(state) ? store.now() : past.returnedAt());
    }

    /** The broker cannot tell whether the former program has read the queue while this service was away. */
    private boolean mayFollowRollback(QueueCursors state) {
        var past = state.past();
        if (!sight.isStarting() || sight.isCreated() || past.wasCreated() || past.vanishedAt() != null) return false;
        var leftAt = state.bound()
                .map(each -> each.heard().at())
                .max(Comparator.naturalOrder())
                .orElse(past.recordedAt());
        return leftAt.isBefore(past.recordedAt().plus(TAKEOVER))
                && leftAt.plus(SHORTEST_ROLLBACK).isBefore(store.now());
    }

    private boolean isNew(QueueCursors state) {
        return state.past().recordedAt().plus(FIRST_START).isAfter(store.now())
                || state.starts().stream().allMatch(Start::isUnbound)
                || (state.heals() && state.starts().stream().allMatch(each -> each.since() == null));
    }

    /** An instance of another version may handle messages without the inbox. */
    private boolean allHeal() {
        return queue.heals()
                && store.progressOf(queue.name(), QueueCursors.SILENCE).stream()
                        .allMatch(CursorRecords.Progress::heals);
    }

    /**
     * Such a program handles messages that the inbox never sees. A restored database has forgotten its own instances, so
     * it cannot tell them from others.
     */
    private boolean isSharedWithProgram(QueueCursors state) {
        var past = state.past();
        if (sight.others() != Others.SOME || !past.server().equals(store.server())) return false;
        if (past.arrivedAt().plus(CursorRecords.REPORTS_LAST).isAfter(store.now())) return false;
        return sight.isStarting()
                || (!past.wasCreated() && past.recordedAt().plus(TAKEOVER).isAfter(store.now()));
    }

    /** Returns the start of a new binding. In a queue that has begun, nobody else has handled its messages. */
    private Start added(Start declared, QueueCursors state) {
        var begun = state.starts().stream()
                .filter(each -> !each.isUnbound())
                .map(Start::since)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
        if (begun.isEmpty()) return declared;
        return declared.from(builtAt, historyOf(declared, state.past().wasCreated() ? Instant.EPOCH : begun.get()));
    }

    private Start begun(Start start, QueueCursors state) {
        if (start.since() != null) return start;
        if (sight.isCreated() && isNew(state)) return start.from(builtAt, historyOf(start, Instant.EPOCH));
        return sight.others() == Others.NONE ? start.from(store.now(), null) : start;
    }

    /** If the service has had such events before, the new binding may take over a part of that work. */
    private @Nullable Instant historyOf(Start start, Instant after) {
        boolean isKnown = store.queues().stream()
                .map(Stored::state)
                .flatMap(state -> state.starts().stream()
                        .filter(other -> other.isUnbound()
                                || (state.queue().equals(queue.name())
                                        ? other.since() != null
                                        : state.past()
                                                .recordedAt()
                                                .plus(FIRST_START)
                                                .isBefore(store.now()))))
                .anyMatch(start::overlaps);
        return isKnown || start.exchange().isEmpty() || !queue.formerly().isEmpty() ? null : after;
    }

    private @Nullable QueueCursors formerOf(Start declared) {
        for (var name : new TreeSet<>(queue.formerly())) {
            var former = store.of(name);
            var start = former == null ? null : former.state().startOf(declared.name());
            if (former != null
                    && start != null
                    && start.since() != null
                    && !start.exchange().isEmpty()) return former.state();
        }
        return null;
    }

    private static Start inherited(Start former) {
        return new Start(
                former.exchange(),
                former.pattern(),
                former.since(),
                former.eventsSince(),
                former.historyAfter(),
                false);
    }

    private static QueueCursors withCursorsOf(QueueCursors former, Start start, QueueCursors heir) {
        var next = heir;
        for (var each : former.cursors()) {
            if (each.completeUntil(start) == null) continue;
            var own = next.cursorInto(each.archive(), each.exchange());
            var positions = new TreeMap<>(own == null ? Map.<String, Instant>of() : own.positions());
            positions.put(start.pattern(), each.positions().get(start.pattern()));
            next = next.with(each.at(positions));
        }
        return next;
    }
}
