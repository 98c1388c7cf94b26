package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.background.FreshThread;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.context.WorkContext;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.ConnectionLimiter;
import dev.tidings.internal.transaction.Deadline;
import dev.tidings.internal.transaction.PoolShare;
import dev.tidings.internal.transaction.TransactionSettings;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls the handlers of one queue under watch. Thread-safe.
 *
 * <p>Each call has a {@link FreshThread}, which is virtual unless the handler asks otherwise, or has a timeout. With a timeout, the caller
 * can leave the thread behind, and an endless loop must not occupy a carrier of virtual threads.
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
    private final PoolShare share;
    private final boolean isOnce;
    private final boolean isVirtual;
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
        this.isOnce = true;
        this.isVirtual = true;
        this.share = new ConnectionLimiter(0, 0, environment).shareOf(queue);
        this.environment = environment;
    }

    private HandlerCalls(
            HandlerCalls calls, @Nullable Duration stuckAfter, PoolShare share, boolean isOnce, boolean isVirtual) {
        this.isOnce = isOnce;
        this.isVirtual = isVirtual;
        this.queue = calls.queue;
        this.unitOfWork = calls.unitOfWork;
        this.watch = calls.watch;
        this.timeout = calls.timeout;
        this.stuckAfter = stuckAfter;
        this.share = share;
        this.environment = calls.environment;
    }

    /** Returns calls whose handlers count as stuck after the usual time. For a timeout that nobody has chosen. */
    public HandlerCalls reportingBeforeTimeout() {
        return new HandlerCalls(this, null, share, isOnce, isVirtual);
    }

    /**
     * Returns calls that share a pool with others.
     *
     * @param isOnce false if the application accepts that a message takes effect twice
     */
    public HandlerCalls limitedBy(ConnectionLimiter shared, boolean isOnce) {
        return new HandlerCalls(this, stuckAfter, shared.shareOf(queue), isOnce, isVirtual);
    }

    public HandlerCalls onPlatformThreads() {
        return new HandlerCalls(this, stuckAfter, share, isOnce, false);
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
        var run = new Run<>(subject, settings, work);
        return time == null ? run.withoutTimeout() : run.within(time);
    }

    /** One call, for which the caller waits. At a shutdown, the caller's interrupt cancels it. */
    private final class Run<R> {

        private final Object subject;
        private final TransactionSettings settings;
        private final Work<R> work;
        private final AtomicInteger parties = new AtomicInteger(2);
        private volatile @Nullable HandlerCall call;
        private volatile boolean isCancelled;

        Run(Object subject, TransactionSettings settings, Work<R> work) {
            this.subject = subject;
            this.settings = settings;
            this.work = work;
        }

        R withoutTimeout() throws Exception {
            var name = Thread.currentThread().getName();
            Function<Runnable, Thread> threads =
                    isVirtual ? Thread.ofVirtual().name(name)::start : body -> environment.start(name, body);
            try (var handler = start(threads, null)) {
                return handler.result();
            }
        }

        R within(Duration time) throws Exception {
            var deadline = new Deadline(time, environment);
            try (var handler = start(body -> environment.start(queue + "-timed", body), deadline)) {
                while (!handler.hasEnded(environment, deadline.left())) {
                    var expiry = new HandlerTimeoutException(time);
                    if (!deadline.expire(false, () -> abort(handler.thread(), expiry))) continue;
                    if (!handler.hasEnded(environment, GRACE)) leaveBehind(handler);
                    throw expiry;
                }
                return handler.result();
            }
        }

        private FreshThread<R> start(Function<Runnable, Thread> threads, @Nullable Deadline deadline) {
            return new FreshThread<>(threads, () -> work(deadline), () -> isCancelled = true);
        }

        private R work(@Nullable Deadline deadline) throws Exception {
            try (var watched = watch.begin(queue, subject, deadline == null ? null : stuckAfter)) {
                var lease = new ConnectionLease(
                        share, deadline, settings.isolation(), watched::hasConnection, () -> isCancelled);
                var begun = new HandlerCall(unitOfWork.under(lease), watched, deadline, lease);
                call = begun;
                try (lease) {
                    return WorkContext.with(lease, () -> work.run(begun));
                } catch (Exception e) {
                    throw lease.isCutOff() ? NotBegunException.of(e) : e;
                } finally {
                    if (isOnce && lease.hasCommittedEarly()) watch.committedEarly(queue);
                }
            } finally {
                leave();
            }
        }

        private void abort(Thread thread, HandlerTimeoutException expiry) {
            isCancelled = true;
            HandlerWatch.atPlaceOf(thread, expiry);
            requireNonNull(call).lease().abort();
            thread.interrupt();
        }

        private void leaveBehind(FreshThread<R> handler) {
            requireNonNull(call).lease().revoke();
            requireNonNull(call).watched().abandon();
            overdue.incrementAndGet();
            leave();
            while (overdue.get() > MOST_LEFT_BEHIND
                    && !handler.wasInterrupted()
                    && !handler.hasEnded(environment, GRACE)) {}
        }

        /** The handler stops being overdue when the caller has left it behind and it has ended, in any order. */
        private void leave() {
            if (parties.decrementAndGet() == 0) overdue.decrementAndGet();
        }
    }
}
