package dev.tidings.internal.eventstore;

import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.consumer.pipeline.HandlerCall;
import dev.tidings.internal.consumer.pipeline.HandlerCalls;
import dev.tidings.internal.consumer.pipeline.HandlerTimeoutException;
import dev.tidings.internal.consumer.pipeline.NotBegunException;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.context.Interception.Sharing;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.ProjectionLog.Permit;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transactions in which a shard calls handlers, and bounds their time. A batch takes no further event after a
 * second, and a handler that does not return is left behind. For one thread, except {@link #abort}.
 */
final class TimedBatches {

    private static final Duration LONGEST_BATCH = Duration.ofSeconds(1);
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(5);

    /** A long lease allows a long silence, and the default timeout must not end it. */
    private static final int LEASES_UNTIL_TIMEOUT = 30;

    private final ShardLease lease;
    private final ProjectionHandlers handlers;
    private final BooleanSupplier isStopping;
    private final Environment environment;
    private final Duration timeout;
    private final HandlerCalls calls;
    private volatile @Nullable HandlerCall latest;

    TimedBatches(
            Projection projection,
            ShardLease lease,
            ProjectionHandlers handlers,
            BooleanSupplier isStopping,
            ProjectionRunner.Parts parts) {
        this.lease = lease;
        this.handlers = handlers;
        this.isStopping = isStopping;
        this.environment = parts.environment();
        var chosen = projection.timeout();
        var byLease = projection.settings().lease().multipliedBy(LEASES_UNTIL_TIMEOUT);
        this.timeout = chosen.orElse(byLease.compareTo(USUAL_TIMEOUT) > 0 ? byLease : USUAL_TIMEOUT);
        var timed =
                new HandlerCalls("projection:" + projection.name(), parts.work(), parts.watch(), timeout, environment);
        this.calls = chosen.isPresent() ? timed : timed.reportingBeforeTimeout();
        chosen.ifPresent(lease::allowSilence);
    }

    /** Runs on a thread of its own, and may continue after its timeout. So it must change nothing but the database. */
    interface Work<R> {
        R in(Batch batch, Permit permit) throws Exception;
    }

    /** Thrown if a batch fails after it has begun with its events, so that one of them may be the cause. */
    static final class FailedException extends Exception {

        private static final long serialVersionUID = 1;

        private final Throwable failure;
        private final transient @Nullable EventRecord event;
        private final boolean isCutOff;

        private FailedException(Throwable failure, @Nullable EventRecord event, boolean isCutOff) {
            super(null, failure, false, false);
            this.failure = failure;
            this.event = event;
            this.isCutOff = isCutOff;
        }

        Throwable failure() {
            return failure;
        }

        /** Returns the event that was being handled; null if there was none. */
        @Nullable
        EventRecord event() {
            return event;
        }

        /** Returns whether the connection of the batch was closed, or did not answer. */
        boolean isCutOff() {
            return isCutOff;
        }
    }

    /** Returns whether each event needs a transaction of its own, inside its interceptors. */
    boolean takesOneEvent() {
        return calls.interception().sharing() == Sharing.NONE;
    }

    /**
     * @param expected the events that the work will apply; asked only if a batch {@link #takesOneEvent}
     * @throws FailedException if an event may have caused the failure; never during a shutdown
     */
    @SuppressWarnings("CatchingUnchecked") // an Error of a handler concerns its event alone
    <R> R run(Supplier<List<EventRecord>> expected, Work<R> work) throws Exception {
        var events = takesOneEvent() ? expected.get() : List.<EventRecord>of();
        var only = events.isEmpty() || !handlers.handles(events.getFirst()) ? null : events.getFirst();
        var prepared = calls.interception().surroundsHandlers() ? null : Interception.NOTHING;
        var trace = new Trace();
        long began = environment.nanoTime();
        try {
            return calls.run(
                    "the start of a batch",
                    call -> only == null
                            ? inTransaction(call, trace, prepared, work)
                            : intercepted(call, trace, only, work));
        } catch (NotBegunException e) {
            // The context of the event may keep its transaction from beginning, as a missing tenant does.
            if (only == null || e.failure() instanceof UnavailableException || isStopping.getAsBoolean())
                throw e.failure();
            throw new FailedException(e.failure(), only, false);
        } catch (Throwable e) {
            if (!trace.hasEvents || isStopping.getAsBoolean()) throw e;
            if (e instanceof HandlerTimeoutException late)
                throw new FailedException(e, trace.event, late.wasInDatabase());
            // The database took this instance for frozen, but its handler was only slow.
            if (trace.isClosed
                    && environment.nanoTime() - began >= lease.silence().toNanos()) lease.allowSilence(timeout);
            throw new FailedException(e, trace.event, trace.isClosed);
        }
    }

    /** Ends the transaction under way, because a statement ignores interrupts. Does not wait for the database. */
    void abort() {
        var call = latest;
        if (call != null) environment.start("tidings-abort", call::abort);
    }

    private <R> R intercepted(HandlerCall call, Trace trace, EventRecord event, Work<R> work) throws Exception {
        trace.hasEvents = true;
        trace.event = event;
        return new UsedKeys()
                .during(() -> call.intercepted(() -> handlers.messageOf(event), preparation -> {
                    trace.hasEvents = false; // the event is not to blame if the shard is lost
                    trace.event = null;
                    return inTransaction(call, trace, preparation, work);
                }));
    }

    /** The failure of a commit may quote the personal data of an event, so the keys are noted until it has ended. */
    private <R> R inTransaction(HandlerCall call, Trace trace, @Nullable Preparation prepared, Work<R> work)
            throws Exception {
        latest = call;
        boolean callsNoHandler = takesOneEvent() && prepared == null;
        return new UsedKeys()
                .during(() -> lease.inTransaction(
                        callsNoHandler ? call.unitOfWork().bookkeeping() : call.unitOfWork(),
                        (transaction, permit) -> new Batch(call, transaction, trace, prepared).run(work, permit)));
    }

    /** How far a batch has come, for the thread that waits for it. */
    private static final class Trace {
        volatile boolean hasEvents;
        volatile @Nullable EventRecord event;
        volatile boolean isClosed;
    }

    /** Names an event in the log, without its data. */
    private record Handling(EventRecord event) {

        @Override
        public String toString() {
            return "event " + event.version() + " of " + event.stream();
        }
    }

    /** One transaction that holds the shard. */
    final class Batch {

        private final HandlerCall call;
        private final UnitOfWork.Batch transaction;
        private final Trace trace;
        private final @Nullable Preparation prepared;
        private final long began = environment.nanoTime();

        private Batch(HandlerCall call, UnitOfWork.Batch transaction, Trace trace, @Nullable Preparation prepared) {
            this.call = call;
            this.transaction = transaction;
            this.trace = trace;
            this.prepared = prepared;
        }

        private <R> R run(Work<R> work, Permit permit) throws Exception {
            try {
                return work.in(this, permit);
            } catch (Exception e) {
                trace.isClosed = isClosed();
                throw e;
            }
        }

        private boolean isClosed() {
            try {
                return connection().isClosed();
            } catch (SQLException e) {
                return true;
            }
        }

        Connection connection() {
            return transaction.connection();
        }

        /**
         * Calls the handlers until the time of the batch is over, or the application stops.
         *
         * @return how many events were handled; at least one, if there is one
         * @throws NoHandlerException if only another version of the application handles the first event
         */
        int apply(List<EventRecord> events) throws Exception {
            if (events.isEmpty()) return 0;
            trace.hasEvents = true;
            boolean takesAll = calls.interception().sharing() == Sharing.ALL;
            int handled = 0;
            for (var event : events) {
                if (handled > 0 && (isOver() || !handlers.handles(event))) break;
                if (handled > 0 && !takesAll && !canFollow(events.getFirst(), event)) break;
                if (handled > 0 && !transaction.prepareNext()) break;
                call.continueWith(new Handling(event));
                trace.event = event;
                handlers.apply(transaction, event, prepared);
                handled++;
            }
            call.continueWith("the end of a batch"); // throws after the timeout
            trace.event = null;
            return handled;
        }

        /** The stored source includes the context. */
        private boolean canFollow(EventRecord first, EventRecord event) {
            return !takesOneEvent()
                    && first.content().source().equals(event.content().source());
        }

        private boolean isOver() {
            return environment.nanoTime() - began >= LONGEST_BATCH.toNanos() || isStopping.getAsBoolean();
        }
    }
}
