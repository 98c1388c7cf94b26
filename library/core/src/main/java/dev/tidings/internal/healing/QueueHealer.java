package dev.tidings.internal.healing;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.Subscription;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.consumer.intake.FetchedMessages;
import dev.tidings.internal.cursor.Cursor;
import dev.tidings.internal.cursor.CursorRecords.Progress;
import dev.tidings.internal.cursor.CursorRecords.Snapshot;
import dev.tidings.internal.cursor.CursorRecords.Stored;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.cursor.Start;
import dev.tidings.internal.healing.StartRules.Others;
import dev.tidings.internal.store.ArchiveRecords.Source;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One queue's part in the rounds of the {@link Healer}: its state in the store, and its asks. For one chore. */
final class QueueHealer {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** With so many fetched messages in the store, further ones wait in the archive. */
    private static final int BACKLOG = 2_000;

    /** After a seek, the instances need this time to hold newer events back. */
    private static final Duration AFTER_CONSENT = Duration.ofSeconds(8);

    private static final Duration CLOCKS_AGREE = Duration.ofMillis(100);

    final HealedQueue queue;
    private final FetchedMessages fetched;
    private final DatabaseClock clock;
    private final Healing.Parts parts;
    private final Map<List<Object>, Ask> due = new LinkedHashMap<>();
    private final Map<UUID, Duration> leads = new TreeMap<>();
    private final Rounds rounds = new Rounds();
    private @Nullable Stored stored;
    private String server = "";
    private List<String> asksFor = List.of();
    private @Nullable Instant watermark;
    private boolean hasLooked;
    private boolean suspectsOthers;
    private boolean wasCreated;

    QueueHealer(HealedQueue queue, FetchedMessages fetched, DatabaseClock clock, Healing.Parts parts) {
        this.queue = queue;
        this.fetched = fetched;
        this.clock = clock;
        this.parts = parts;
    }

    /** @param measuredAt a time before the measurement; null if the database's clock is unknown */
    Progress progress(Watermarks.Own own, @Nullable Instant measuredAt, Routing routing) {
        var behind = own.behind();
        var passed = behind == null || measuredAt == null ? null : measuredAt.minus(behind);
        var asks = own.consumers() == null ? List.<String>of() : queue.asksFor(routing);
        return new Progress(queue.name(), queue.heals(), own.isReading(), asks, passed);
    }

    /** Makes the store's state fit this instance. Returns false if another instance has changed it meanwhile. */
    boolean update(Snapshot store, String instance, Watermarks.Own own, boolean isCreated, Instant builtAt)
            throws SQLException {
        server = store.server();
        stored = store.of(queue.name());
        var before = stored == null ? null : stored.state();
        var seen = Watermarks.others(store, queue.name(), own, !hasLooked);
        // A consumer that changes its prefetch counts twice for a moment.
        var others = seen == Others.SOME && hasLooked && !suspectsOthers ? Others.UNKNOWN : seen;
        var sight = new StartRules.Sight(
                isCreated, wasCreated, others, !hasLooked, parts.hasRandomIds().test(queue.name()));
        var next = new StartRules(queue, store, builtAt, sight).next();
        suspectsOthers = seen == Others.SOME;
        if (!write(next)) return false;
        if (before != null
                && !Objects.equals(before.past().vanishedAt(), next.past().vanishedAt()))
            log.warn(
                    "the broker has lost a queue, queue={}; {}",
                    queue.name(),
                    queue.heals()
                            ? "healing brings its messages back, except those of publishers without Tidings' store"
                            : "its waiting messages are gone, because "
                                    + queue.role().whyNot());
        hasLooked = true;
        wasCreated = next.past().wasCreated();
        watermark = rounds.confirm(Watermarks.ofAll(store, queue.name(), own), store, queue.name(), instance);
        asksFor = suspectsOthers ? List.of() : turnsOf(store, instance);
        return true;
    }

    /** Of the running instances with a binding, the first by name asks for it. */
    private List<String> turnsOf(Snapshot store, String instance) {
        var askers = new TreeMap<String, String>();
        for (var report : store.reports())
            for (var each : report.queues())
                if (each.queue().equals(queue.name())
                        && report.at().plusSeconds(25).isAfter(store.now()))
                    for (var name : each.asks())
                        askers.merge(name, report.instance(), BinaryOperator.minBy(Comparator.naturalOrder()));
        askers.values().removeIf(each -> !each.equals(instance));
        return List.copyOf(askers.keySet());
    }

    private boolean write(QueueCursors next) throws SQLException {
        var last = stored;
        var now = clock.now();
        if (last == null || !last.state().equals(next)) {
            long revision = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
            var changed = new Stored(next, revision, next.holdsTimersUntil(now));
            stored = null; // unknown until the next round, unless the write succeeds
            if (!parts.store().cursors().write(changed, last == null ? 0 : last.revision(), server)) return false;
            stored = changed;
        }
        parts.known().saw(next, now, suspectsOthers);
        return true;
    }

    boolean awaitsAnswers(Instant now) {
        return stored != null && stored.state().awaitsAnswers(now);
    }

    /** Returns the asks of a round, one for each exchange. */
    List<Ask> asks() {
        if (stored == null) return List.of();
        var state = stored.state();
        return ownStarts(state)
                .map(Start::exchange)
                .distinct()
                .map(exchange -> ask(state, exchange, null, List.of()))
                .toList();
    }

    private Stream<Start> ownStarts(QueueCursors state) {
        return state.starts().stream()
                .filter(each -> each.since() != null && !each.isUnbound() && asksFor.contains(each.name()));
    }

    private Ask ask(QueueCursors state, String exchange, @Nullable UUID archive, List<String> wanted) {
        var claims = ownStarts(state)
                .filter(each -> each.exchange().equals(exchange))
                .map(each -> new Ask.Claim(
                        each.pattern(),
                        requireNonNull(each.since()),
                        requireNonNullElse(each.eventsSince(), each.since()),
                        each.historyAfter()))
                .toList();
        var positions = new TreeMap<UUID, Map<String, Instant>>();
        for (var each : state.cursors())
            if (each.exchange().equals(exchange)) positions.put(each.archive(), positionsOf(each));
        var source = new Source(exchange, queue.name());
        var time = new Ask.Clock(clock.now(), new TreeMap<>(leads));
        return new Ask(source, archive, versionOf(state), fetched.keepsOrder(), time, claims, positions, wanted);
    }

    private Map<String, Instant> positionsOf(@Nullable Cursor cursor) {
        if (cursor == null) return Map.of();
        var own = new TreeMap<>(cursor.positions());
        own.keySet().removeIf(pattern -> !asksFor.contains(cursor.exchange() + " " + pattern));
        return own;
    }

    private static int versionOf(QueueCursors state) {
        return Objects.hash(state.starts(), state.consent());
    }

    /** Stores the bodies of an answer, moves the cursor, and plans the next ask. */
    void receive(Answer answer, Instant at) throws SQLException {
        if (stored == null) return;
        var state = stored.state();
        var exchange = answer.source().exchange();
        var archive = answer.origin().archive();
        if (answer.version() != versionOf(state)
                || answer.listing().from().isEmpty()
                || !answer.asked().equals(positionsOf(state.cursorInto(archive, exchange)))) return;
        var lead = Duration.between(at, answer.origin().now());
        if (lead.compareTo(answer.origin().lead().plus(CLOCKS_AGREE)) > 0) { // the list has begun before the start
            leads.put(archive, lead);
            due.put(List.of(archive, exchange), ask(state, exchange, archive, List.of()));
            return;
        }
        var step = new Step(state, answer, at, parts);
        var cursor = step.take(fetched);
        var next = state.with(cursor);
        if (!write(next)) return;
        step.finish(next);
        boolean mayFetch = watermark != null && at.isAfter(state.consent().at().plus(AFTER_CONSENT));
        var wanted = mayFetch ? step.lackingBefore(requireNonNull(watermark)) : List.<String>of();
        if (!wanted.isEmpty() || step.continues())
            due.put(List.of(archive, exchange), ask(next, exchange, archive, wanted));
    }

    /** Returns the asks that follow answers. Those for bodies wait until the stored messages have drained. */
    List<Ask> dueAsks() throws SQLException {
        if (stored == null) due.clear();
        if (due.isEmpty()) return List.of();
        if (watermark == null) due.values().removeIf(each -> !each.wanted().isEmpty());
        boolean wantsBodies =
                due.values().stream().anyMatch(each -> !each.wanted().isEmpty());
        boolean isFull = wantsBodies && parts.store().followers().fetchedBacklog(queue.name(), BACKLOG) >= BACKLOG;
        var state = requireNonNull(stored).state();
        var ready = due.values().stream()
                .filter(each -> !isFull || each.wanted().isEmpty())
                .toList();
        due.values().removeAll(ready);
        return ready.stream()
                .map(each -> ask(state, each.source().exchange(), each.archive(), each.wanted()))
                .toList();
    }

    boolean isDraining() {
        return !due.isEmpty();
    }
}
