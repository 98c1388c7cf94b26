package dev.tidings.internal.eventstore;

import dev.tidings.Backoff;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.Page;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the events after the position of a shard. The changes of a batch and the new position commit in one
 * transaction. For one thread, except {@link #lookSoon}.
 */
final class NewEvents {

    private static final Logger log = LoggerFactory.getLogger(Projection.class);

    /** An event is parked after so many owners have ended while they handled it. */
    private static final int MOST_DEATHS = 5;

    private static final long FAR = 10_000;
    private static final Duration BETWEEN_SAVES = Duration.ofSeconds(1);
    private static final Duration WHILE_HALTED = Duration.ofMillis(50);
    private static final Duration SHORTEST_LOOK = Duration.ofMillis(10);
    private static final Duration LONGEST_LOOK = Duration.ofMillis(500);

    private final ShardLease lease;
    private final TimedBatches batches;
    private final ParkedStreams parked;
    private final ProjectionRunner.Parts parts;
    private final Environment environment;
    private final BatchSize size = new BatchSize();
    private final Blame blame = new Blame();
    private final EventAttempts attempts;
    private final DeathCount deaths;
    private final ErasureBarrier erasures;
    private volatile Duration untilNextLook = SHORTEST_LOOK;
    private long position;
    private long savedAt;
    private int suspects;

    NewEvents(
            Backoff retry, ShardLease lease, TimedBatches batches, ParkedStreams parked, ProjectionRunner.Parts parts) {
        this.lease = lease;
        this.batches = batches;
        this.parked = parked;
        this.parts = parts;
        this.environment = parts.environment();
        this.attempts = new EventAttempts(lease.name(), retry, environment);
        this.deaths = new DeathCount(parts.progress());
        this.erasures = new ErasureBarrier(parts.events(), parts.progress());
    }

    /**
     * The result of a batch.
     *
     * @param isHalted whether the switch of a version has ended the batch early
     */
    private record Reached(long position, boolean isHalted) {}

    /** Returns the position up to which all events are applied or parked. It may be ahead of the stored one. */
    long position() {
        return position;
    }

    void continueAfter(long stored) {
        position = stored;
    }

    /** Tries the next events one by one, because one of them may have ended the former owner, or is unreadable. */
    void suspectNext() {
        suspects = BatchSize.LARGEST;
    }

    boolean hasSuspects() {
        return suspects > 0;
    }

    DeathCount deaths() {
        return deaths;
    }

    void lookSoon() {
        untilNextLook = SHORTEST_LOOK;
    }

    /** Applies one batch, and returns the pause before the next. */
    Duration applyNext(Lease mine, Set<String> types, ShardGate.Turn turn) throws Exception {
        var untilRetry = attempts.untilNext();
        if (untilRetry.isPositive()) return untilRetry.compareTo(lease.renewal()) < 0 ? untilRetry : lease.renewal();
        if (hasSuspects()) return applySuspect(mine, types, turn);
        long began = environment.nanoTime();
        Page page;
        try {
            page = size.cut(parts.events().next(position, types, mine.shard(), size.limit()));
        } catch (RuntimeException | OutOfMemoryError e) {
            if (Blame.ofRead(e).isPresent()) suspectNext();
            throw e;
        }
        if (page.events().isEmpty()) return goneTo(page.upTo());
        var free = erasures.cut(page, mine.shard(), types);
        return free == null ? erasures.pause() : apply(free, began);
    }

    /** Stores the position now and then, even without events, so that people see that the projection is up to date. */
    private Duration goneTo(long end) throws Exception {
        position = end;
        var pause = untilNextLook;
        var longer = pause.multipliedBy(2);
        untilNextLook = longer.compareTo(LONGEST_LOOK) < 0 ? longer : LONGEST_LOOK;
        long ahead = position - lease.position();
        boolean isDue = environment.nanoTime() - savedAt >= BETWEEN_SAVES.toNanos();
        if (ahead >= FAR || (isDue && ahead > 0))
            saved(lease.inTransaction(
                    (batch, permit) -> lease.store(batch.connection(), Math.min(end, permit.upTo()))));
        return pause;
    }

    private void saved(long reached) {
        lease.stored(reached);
        position = reached;
        savedAt = environment.nanoTime();
    }

    /** Applies one event. Its data is read only while an attempt at it counts. */
    private Duration applySuspect(Lease mine, Set<String> types, ShardGate.Turn turn) throws Exception {
        long began = environment.nanoTime();
        var peeked = parts.events().peek(position, types, mine.shard());
        if (peeked.events().isEmpty()) {
            suspects = 0; // all suspects are passed
            return goneTo(peeked.upTo());
        }
        if (erasures.cut(peeked, mine.shard(), types) == null) return erasures.pause();
        var event = peeked.events().getFirst();
        if (parked.contains(event.stream())) return apply(new Page(List.of(), peeked.upTo()), began);
        var lastFailure = attempts.givenUp(event);
        if (lastFailure != null) return park(event, lastFailure);
        int died = deaths.at(mine, event.position());
        if (died >= MOST_DEATHS)
            return park(event, new IllegalStateException(MOST_DEATHS + ParkedStreams.ENDED_INSTANCES));
        // An event that only fails must not hold up the others at each attempt, until one more death would park it.
        boolean onlyFails = attempts.isFailing(event) && died < MOST_DEATHS - 1;
        if (!onlyFails && !turn.admits(event.stream(), event.version(), died)) return ShardGate.WAIT;
        deaths.begin(mine, event.position());
        try {
            return readAndApply(event, mine, types, began);
        } finally {
            if (position < event.position()) deaths.survived();
            else deaths.passed();
        }
    }

    private Duration readAndApply(EventRecord peeked, Lease mine, Set<String> types, long began) throws Exception {
        Page page;
        try {
            page = parts.events().next(position, types, mine.shard(), 1);
        } catch (RuntimeException | OutOfMemoryError e) {
            var cause = Blame.ofRead(e);
            if (cause.isEmpty()) throw e;
            attempts.failed(peeked, cause.get());
            return Duration.ZERO;
        }
        return apply(page, began);
    }

    private Duration apply(Page page, long began) throws Exception {
        var events = page.events().stream()
                .filter(event -> !parked.contains(event.stream()))
                .toList();
        var lastFailure = events.isEmpty() ? null : attempts.givenUp(events.getFirst());
        if (lastFailure != null) return park(events.getFirst(), lastFailure);
        Reached reached;
        try {
            reached = batches.run(() -> events, (batch, permit) -> {
                long upTo = Math.min(page.upTo(), permit.upTo());
                var due = events.stream()
                        .filter(event -> event.position() <= upTo)
                        .toList();
                int handled = batch.apply(due);
                boolean isWhole = handled == due.size();
                long end = isWhole ? upTo : due.get(handled - 1).position();
                return new Reached(lease.store(batch.connection(), end), isWhole && upTo < page.upTo());
            });
        } catch (TimedBatches.FailedException e) {
            return failed(events.getFirst(), events.size() == 1, e);
        }
        saved(reached.position());
        if (suspects > 0) suspects--;
        size.succeeded(page, position, Duration.ofNanos(environment.nanoTime() - began));
        lookSoon();
        return reached.isHalted() ? WHILE_HALTED : Duration.ZERO;
    }

    /** Counts a failure only for an event that was alone. A larger batch is repeated in smaller ones. */
    private Duration failed(EventRecord first, boolean wasAlone, TimedBatches.FailedException failed) throws Exception {
        size.failed(failed.event());
        blame.require(first.content().id(), failed);
        if (!wasAlone) return Duration.ZERO;
        if (failed.failure() instanceof NoHandlerException) return park(first, failed.failure());
        attempts.failed(first, failed.failure());
        return Duration.ZERO;
    }

    /** The event must be the first one after the position whose stream is not parked yet. */
    private Duration park(EventRecord event, Throwable failure) throws Exception {
        saved(lease.inTransaction((batch, permit) -> {
            if (event.position() > permit.upTo())
                return lease.store(batch.connection(), Math.max(permit.position(), permit.upTo()));
            parked.park(batch.connection(), event, failure);
            return lease.store(batch.connection(), event.position());
        }));
        if (position < event.position()) return WHILE_HALTED;
        attempts.forget();
        log.error(
                "{}: {} is parked, and the projection continues without it: {}",
                lease.name(),
                event.stream(),
                HiddenTexts.without(failure, failure.toString()));
        return Duration.ZERO;
    }
}
