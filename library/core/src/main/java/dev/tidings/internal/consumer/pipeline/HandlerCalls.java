package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.context.Interception;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.ConnectionLimiter;
import dev.tidings.internal.transaction.Deadline;
import dev.tidings.internal.transaction.TransactionSettings;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Calls the handlers of one queue under watch. Thread-safe.
 *
 * <p>Without a timeout, a handler runs on the caller's thread. With one, it runs on a platform thread of its own: the
 * caller can then leave it behind, and an endless loop occupies no carrier of virtual threads.
 */
public final class HandlerCalls {

    /** The time for an interrupted handler to end by itself. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** Bounds the threads. Each further handler that does not end keeps its place of the concurrency. */
    private static final int MOST_LEFT_BEHIND = 100;

    private final String queue;
    private final UnitOfWork unitOfWork;
    private final HandlerWatch watch;
    private final @Nullable Duration timeout;
    private final @Nullable Duration stuckAfter;
    private final Environment environment;
    private final ConnectionLimiter limiter;
    private final AtomicInteger overdue = new AtomicInteger();

    /** @param timeout null for none */
    public HandlerCalls(
            String queue,
            UnitOfWork unitOfWork,
            HandlerWatch watch,
            @Nullable Duration timeout,
            Environment environment) {
        this.queue = queue;
        this.unitOfWork = unitOfWork;
        this.watch = watch;
        this.timeout = timeout;
        this.stuckAfter = timeout;
        this.limiter = new ConnectionLimiter(0, 0, environment);
        this.environment = environment;
    }

    private HandlerCalls(HandlerCalls calls, @Nullable Duration stuckAfter, ConnectionLimiter limiter) {
        this.queue = calls.queue;
        this.unitOfWork = calls.unitOfWork;
        this.watch = calls.watch;
        this.timeout = calls.timeout;
        this.stuckAfter = stuckAfter;
        this.limiter = limiter;
        this.environment = calls.environment;
    }

    /** Returns calls whose handlers count as stuck after the usual time. For a timeout that nobody has chosen. */
    public HandlerCalls reportingBeforeTimeout() {
        return new HandlerCalls(this, null, limiter);
    }

    /** Returns calls that share a pool with others. */
    public HandlerCalls limitedBy(ConnectionLimiter shared) {
        return new HandlerCalls(this, stuckAfter, shared);
    }

    public Interception interception() {
        return unitOfWork.interception();
    }

    /** Work that begins its transactions through the call. */
    public interface Work<R> {
        R run(HandlerCall call) throws Exception;
    }

    /**
     * @param subject its text names the work in the log
     * @throws NotBegunException if the work got no transaction or no connection
     * @throws HandlerTimeoutException if the work took too long; its open transaction never commits
     */
    public <R> R run(Object subject, Work<R> work) throws Exception {
        return run(subject, TransactionSettings.DEFAULT, work);
    }

    /** Runs work with the settings of its handler. The shorter of two timeouts applies. */
    <R> R run(Object subject, TransactionSettings settings, Work<R> work) throws Exception {
        var declared = settings.timeout();
        var time = declared != null && (timeout == null || declared.compareTo(timeout) < 0) ? declared : timeout;
        if (time != null) return new TimedRun<>(subject, settings, work, time).result();
        try (var watched = watch.begin(queue, subject, null)) {
            return runHere(work, callOf(settings, watched, null));
        }
    }

    private HandlerCall callOf(
            TransactionSettings settings, HandlerWatch.Watched watched, @Nullable Deadline deadline) {
        var lease = new ConnectionLease(limiter, deadline, settings.isolation(), watched::hasConnection);
        return new HandlerCall(unitOfWork.under(lease), watched, deadline, lease);
    }

    private static <R> R runHere(Work<R> work, HandlerCall call) throws Exception {
        var lease = call.lease();
        try (lease) {
            return work.run(call);
        } catch (Exception e) {
            throw lease.isCutOff() ? NotBegunException.of(e) : e;
        }
    }

    /** Work on a thread of its own, for which the caller waits. */
    private final class TimedRun<R> {

        private final Object subject;
        private final Work<R> work;
        private final TransactionSettings settings;
        private final Duration time;
        private final Deadline deadline;
        private final CountDownLatch ended = new CountDownLatch(1);
        private final AtomicInteger parties = new AtomicInteger(2);
        private volatile @Nullable HandlerCall call;
        private volatile @Nullable R value;
        private volatile @Nullable Throwable failure;
        private boolean wasInterrupted; // for the caller only

        TimedRun(Object subject, TransactionSettings settings, Work<R> work, Duration time) {
            this.subject = subject;
            this.work = work;
            this.settings = settings;
            this.time = time;
            this.deadline = new Deadline(time, environment);
        }

        R result() throws Exception {
            var thread = environment.start(queue + "-timed", this::work);
            try {
                while (!hasEnded(thread, deadline.left())) {
                    var expiry = new HandlerTimeoutException(time);
                    if (!deadline.expire(false, () -> abort(thread, expiry))) continue;
                    if (!hasEnded(thread, GRACE)) leaveBehind(thread);
                    throw expiry;
                }
            } finally {
                if (wasInterrupted) Thread.currentThread().interrupt();
            }
            if (failure instanceof Error error) throw error;
            if (failure instanceof Exception exception) throw exception;
            if (failure != null) throw new IllegalStateException(failure);
            return requireNonNull(value);
        }

        @SuppressWarnings("CatchingUnchecked") // the caller throws it
        private void work() {
            try (var mine = watch.begin(queue, subject, stuckAfter)) {
                call = callOf(settings, mine, deadline);
                value = runHere(work, call);
            } catch (Throwable e) {
                failure = e;
            } finally {
                ended.countDown();
                leave();
            }
        }

        private void abort(Thread thread, HandlerTimeoutException expiry) {
            HandlerWatch.atPlaceOf(thread, expiry);
            requireNonNull(call).lease().abort();
            thread.interrupt();
        }

        private void leaveBehind(Thread thread) {
            requireNonNull(call).lease().revoke();
            requireNonNull(call).watched().abandon();
            overdue.incrementAndGet();
            leave();
            while (overdue.get() > MOST_LEFT_BEHIND && !wasInterrupted && !hasEnded(thread, GRACE)) {}
        }

        /** The handler stops being overdue when the caller has left it behind and it has ended, in any order. */
        private void leave() {
            if (parties.decrementAndGet() == 0) overdue.decrementAndGet();
        }

        /** Passes an interrupt on to the handler, which is its target at a shutdown. */
        private boolean hasEnded(Thread thread, Duration within) {
            try {
                return environment.await(ended, within);
            } catch (InterruptedException e) {
                wasInterrupted = true;
                thread.interrupt();
                return false;
            }
        }
    }
}
