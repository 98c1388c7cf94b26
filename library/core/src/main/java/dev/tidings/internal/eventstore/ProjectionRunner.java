package dev.tidings.internal.eventstore;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.store.ProjectionLog.Owner;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop of one shard of a projection. While this instance holds the {@link ShardLease}, {@link NewEvents} and
 * {@link ParkedRetries} take turns, one batch each.
 */
final class ProjectionRunner {

    private static final Logger log = LoggerFactory.getLogger(Projection.class);

    private static final Duration BETWEEN_CLAIMS = Duration.ofSeconds(2);
    private static final Duration SHORTEST_SETBACK = Duration.ofMillis(10);
    private static final Duration LONGEST_SETBACK = Duration.ofSeconds(10);

    private final ProjectionHandlers handlers;
    private final ShardLease shardLease;
    private final ParkedStreams parked;
    private final NewEvents newEvents;
    private final ParkedRetries retries;
    private final TimedBatches batches;
    private final DeathCount deaths;
    private final ShardGate.Turn turn;
    private final BackgroundTask task;
    private volatile boolean isWorking;

    // Only the task uses this field and the field below.
    private @Nullable Lease lease;
    private boolean isRetryNext = true;

    /** The parts that all projections of an application share. */
    record Parts(
            EventLog events,
            ProjectionLog progress,
            EventCodec codec,
            UnitOfWork work,
            HandlerWatch watch,
            Environment environment,
            ShardGate gate,
            ProjectionPast past) {}

    /**
     * @param isFirst whether the application has no earlier version of the projection
     * @param owner unique for each instance
     */
    ProjectionRunner(Projection projection, int number, boolean isFirst, String owner, Parts parts) {
        var settings = projection.settings();
        var shard = new Shard(projection.name(), number, settings.shards());
        this.handlers = new ProjectionHandlers(projection, parts.codec());
        var registration = new Registration(
                projection.name(),
                projection.family(),
                settings.shards(),
                isFirst,
                settings.startsNow(),
                settings.tables());
        this.shardLease = new ShardLease(projection, registration, shard, new Owner(owner, handlers.types()), parts);
        this.parked = new ParkedStreams(parts.progress(), shard, parts.environment());
        this.task = BackgroundTask.of(
                "tidings-projection-" + shardLease.name(),
                parts.environment(),
                new FailurePauses(SHORTEST_SETBACK, LONGEST_SETBACK),
                new Advance());
        this.batches = new TimedBatches(projection, shardLease, handlers, task::isStopping, parts);
        this.newEvents = new NewEvents(settings.retry(), shardLease, batches, parked, parts);
        this.retries = new ParkedRetries(shardLease, batches, parked, parts.events());
        this.deaths = newEvents.deaths();
        this.turn = parts.gate().turnOf(shardLease.name());
    }

    private final class Advance implements BackgroundTask.Pass {

        @Override
        public Duration run() throws Exception {
            try {
                return advance();
            } finally {
                turn.end();
            }
        }

        /** Reads the position again, because a commit without an answer may have taken effect. */
        @Override
        public void failed() {
            retries.leaveCounted();
            shardLease.forgetAll();
        }

        /**
         * Keeps the lease after an interrupt, because the handler may hang. The next owner then tries the events one by
         * one. An attempt that still counts must not look like a death, so its lease is always given back.
         */
        @Override
        public void end(boolean interrupted) {
            Thread.interrupted(); // an interrupted virtual thread cannot use a socket
            try {
                deaths.survived();
                retries.stopped();
            } catch (Exception e) {
                log.warn("{}: this stop may count as a crash: {}", shardLease.name(), e.toString());
            }
            if (deaths.isOpen()) shardLease.giveBack();
            else if (!interrupted) shardLease.end();
        }
    }

    /** Tells other instances which events this version handles, as part of a transaction. */
    void define(Connection transaction) throws SQLException {
        shardLease.define(transaction);
    }

    /** The transaction has committed. */
    void defined() {
        shardLease.defined();
    }

    boolean isDefined() {
        return shardLease.isDefined();
    }

    void start() {
        task.start();
    }

    void stop() {
        task.stop();
    }

    /** Waits for the running transaction, then interrupts it. */
    void awaitEnd(Duration atMost) {
        try {
            if (task.awaitEnd(atMost)) return;
            log.warn("{}: still works after the drain timeout, and is interrupted", shardLease.name());
            task.interrupt();
        } catch (InterruptedException e) {
            task.interrupt();
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for an interrupted batch, then aborts its transaction. Otherwise it would keep the shard, and this stop
     * could count as a death.
     */
    void abortAfter(Duration atMost) {
        try {
            if (!task.awaitEnd(atMost)) batches.abort();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Looks for events soon, because this instance is about to commit some. */
    void expectEvents() {
        if (!isWorking) return;
        newEvents.lookSoon();
        task.wake();
    }

    @SuppressWarnings("ReferenceEquality") // a lease that was extended may equal the former one
    private Duration advance() throws Exception {
        var mine = shardLease.claim();
        isWorking = mine != null;
        if (mine != null && mine != lease) begin(mine);
        // After the claim, because a lease that runs out looks like a death. Also if the shard has another owner.
        deaths.survived();
        if (mine == null) return BETWEEN_CLAIMS;
        if (!turn.begin(newEvents.hasSuspects())) return ShardGate.WAIT;
        try {
            return applyBatch(mine);
        } catch (ShardLease.LostException e) {
            log.info("{}: another instance has taken over", shardLease.name());
            retries.leaveCounted();
            shardLease.forget();
            return BETWEEN_CLAIMS;
        } finally {
            if (!turn.isRefused()) isRetryNext = !isRetryNext;
        }
    }

    private Duration applyBatch(Lease mine) throws Exception {
        var retry = isRetryNext ? parked.nextRetry(handlers.types()) : Optional.<ParkedStream>empty();
        if (retry.isEmpty()) return newEvents.applyNext(mine, typesOf(mine), turn);
        // A retry on request skips events that this version does not handle.
        var types = retry.get().isRetryRequested() ? handlers.types() : typesOf(mine);
        retries.continueWith(retry.get(), types, newEvents.position(), turn);
        newEvents.lookSoon();
        return turn.isRefused() ? ShardGate.WAIT : Duration.ZERO;
    }

    private void begin(Lease claimed) {
        if (lease == null || lease.epoch() != claimed.epoch()) {
            log.info("{}: continues after position {}", shardLease.name(), claimed.position());
            if (claimed.hasOwnerDied()) newEvents.suspectNext();
        }
        lease = claimed;
        newEvents.continueAfter(claimed.position());
        parked.read();
    }

    /** Includes the types that only a newer version of the application handles, so that this one does not skip them. */
    private Set<String> typesOf(Lease mine) {
        if (handlers.types().containsAll(mine.definition().types())) return handlers.types();
        var types = new HashSet<>(handlers.types());
        types.addAll(mine.definition().types());
        return types;
    }
}
