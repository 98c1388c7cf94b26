package dev.tidings.internal.recurring;

import dev.tidings.PublishOptions;
import dev.tidings.Recurring;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Recurrences.Position;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the ticks of one recurring message. All instances try each tick. The one that moves the position stores the
 * message in the same transaction. Only {@link #failure()} and {@link #cancel()} are thread-safe.
 */
final class Ticker implements BackgroundTask.Pass {

    private static final Logger log = LoggerFactory.getLogger(Recurring.class);

    /** The database may become another server, with an earlier position. */
    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(10);

    private static final Duration SHORTEST_SLEEP = Duration.ofMillis(2);

    private final Recurring recurring;
    private final Recurrences positions;
    private final RecurringEngine.Parts parts;
    private final FailurePauses pauses = new FailurePauses(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private @Nullable Instant started; // database time
    private volatile @Nullable Failure failure;
    private volatile boolean isCancelled;

    private record Failure(Instant tick, int attempts, String reason) {}

    Ticker(Recurring recurring, Recurrences positions, RecurringEngine.Parts parts) {
        this.recurring = recurring;
        this.positions = positions;
        this.parts = parts;
    }

    /** Returns why a tick is not published, or null. */
    @Nullable
    String failure() {
        var known = failure;
        return known == null ? null : known.reason();
    }

    /** Call it before an interrupt. The function may catch the interrupt, and return only a part of its data. */
    void cancel() {
        isCancelled = true;
    }

    @Override
    public Duration run() throws Exception {
        var reading = positions.read(parts.source(), recurring.name());
        var position = reading.position();
        var now = reading.now();
        if (started == null) started = now.truncatedTo(ChronoUnit.SECONDS);
        if (position != null && position.last().isAfter(now.plus(Ticks.GRACE))) return awaitClock(position.last());
        var open = Ticks.firstOpen(recurring, position, started);
        if (!open.isAfter(now)) return attempt(position, open, Ticks.afterDowntime(recurring, open, now));
        recovered();
        if (position == null) move(null, new Position(started, open), null);
        else if (open.isBefore(position.next()) || position.next().isBefore(now.minus(Ticks.GRACE)))
            move(position, new Position(position.last(), open), null); // it was the tick of another expression
        var left = Duration.between(now, open);
        return left.compareTo(LONGEST_SLEEP) > 0 ? LONGEST_SLEEP : left.plus(SHORTEST_SLEEP);
    }

    private Duration awaitClock(Instant last) {
        var reason = "its last tick " + last + " is ahead of the database's clock. Correct the clock, or delete its row"
                + " in the table recurrence";
        if (!reason.equals(failure())) log.error("recurring message waits, name={}: {}", recurring.name(), reason);
        failure = new Failure(last, 0, reason);
        return LONGEST_SLEEP;
    }

    @SuppressWarnings("CatchingUnchecked") // the application's function may throw anything
    private Duration attempt(@Nullable Position position, Instant open, Instant tick) throws Exception {
        var known = failure;
        int attempts = known != null && known.tick().equals(tick) ? known.attempts() : 0;
        Record data = null;
        try {
            data = dataAt(tick);
            if (isCancelled) return Duration.ZERO;
            if (!move(position, new Position(tick, recurring.tickAfter(tick)), data)) return SHORTEST_SLEEP;
        } catch (Throwable e) {
            // An outage or a full outbox is no fault of the tick, and costs it no attempt.
            if (data != null && e instanceof UnavailableException) throw e;
            return failed(tick, attempts + 1, e);
        }
        recovered();
        if (tick.isAfter(open) && !recurring.skipsMissed())
            log.warn("late ticks skipped, name={} first={} published={}", recurring.name(), open, tick);
        return Duration.ZERO;
    }

    /** Runs outside the transaction, so that a function that hangs keeps no other instance from the tick. */
    @SuppressWarnings("try")
    private Record dataAt(Instant tick) {
        try (var watched = parts.watch().begin("recurring:" + recurring.name(), "tick " + tick, null)) {
            return recurring.dataAt(tick);
        }
    }

    /**
     * Moves the position, and publishes the message of its last tick.
     *
     * @param data null publishes nothing
     * @return false if another instance came first
     */
    private boolean move(@Nullable Position from, Position to, @Nullable Record data) throws Exception {
        var name = recurring.name();
        var plain = PublishOptions.none()
                .id(Ticks.id(parts.source(), name, to.last()))
                .time(to.last());
        var options = recurring.allowsOverlap() ? plain : plain.extension(TickTurns.EXTENSION, name);
        try {
            return parts.unitOfWork().bookkeeping().call(null, tx -> {
                if (!positions.replace(tx.connection(), parts.source(), name, from, to)) return false;
                if (data != null) tx.publish(data, options);
                return true;
            });
        } catch (SQLException e) {
            // Above READ COMMITTED, the instance that comes second gets an error.
            if (DatabaseOutage.isConflict(e)) return false;
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("cannot move the position", e));
        }
    }

    private Duration failed(Instant tick, int attempts, Throwable e) {
        var reason = LogText.of(e);
        failure = new Failure(tick, attempts, "tick " + tick + ": " + reason);
        log.warn(
                "tick failed, name={} tick={} attempt={}: {}",
                recurring.name(),
                tick,
                attempts,
                reason,
                pauses.unknownStack(e));
        return pauses.pause();
    }

    private void recovered() {
        failure = null;
        pauses.over();
    }
}
