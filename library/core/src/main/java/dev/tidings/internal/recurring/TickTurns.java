package dev.tidings.internal.recurring;

import dev.tidings.Message;
import dev.tidings.Recurring;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the ticks of each recurring message take turns in one queue (ADR 46). Thread-safe. */
public final class TickTurns {

    private static final Logger log = LoggerFactory.getLogger(Recurring.class);

    /** The extension of a tick that must run alone. It has the name of the recurring message. */
    static final String EXTENSION = "tidingstick";

    /** Spares the store the ticks behind a quick one. A longer wait would take the threads of other messages. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private static final Duration SHORTEST_DELAY = Duration.ofMillis(200);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(1);

    private final @Nullable Recurrences leases;
    private final boolean isOnce;
    private final UnitOfWork unitOfWork;
    private final Environment environment;
    private final Map<String, CountDownLatch> running = new ConcurrentHashMap<>();
    private volatile @Nullable Long warnedAt;

    /**
     * @param leases null without a store. Ticks then take turns only within this instance
     * @param isOnce whether the queue has the inbox
     */
    public TickTurns(@Nullable Recurrences leases, boolean isOnce, UnitOfWork unitOfWork, Environment environment) {
        this.isOnce = isOnce;
        this.leases = leases;
        this.unitOfWork = unitOfWork;
        this.environment = environment;
    }

    /** The right to run a handler, until the close. */
    public interface Turn extends AutoCloseable {

        /** The turn of a message that waits for no other. */
        Turn FREE = new Turn() {};

        /** Runs the handler, on its thread. */
        default <R> R during(Callable<R> handler) throws Exception {
            return handler.call();
        }

        /** Refuses the commit if another tick may have begun meanwhile. Call it after the handler. */
        default void guard(OwnedTransaction transaction) {}

        @Override
        default void close() {}
    }

    /** A message with a cause has only copied the extension. */
    public static boolean mustRunAlone(Message<?> message) {
        return message.extensions().containsKey(EXTENSION) && message.causationId() == null;
    }

    /**
     * Returns null if another tick has the turn.
     *
     * @param queue the same name on all instances, also while the queue is renamed
     * @param mayWait whether the tick waits a moment for a running one of this instance
     */
    public @Nullable Turn take(String queue, Message<?> tick, boolean mayWait) throws Exception {
        var name = tick.source() + " " + tick.extensions().get(EXTENSION);
        var ended = new CountDownLatch(1);
        long until = environment.nanoTime() + (mayWait ? LONGEST_WAIT.toNanos() : 0);
        for (var other = running.putIfAbsent(name, ended); other != null; other = running.putIfAbsent(name, ended))
            if (!environment.await(other, Duration.ofNanos(until - environment.nanoTime()))) return null;
        Runnable leave = () -> {
            running.remove(name);
            ended.countDown();
        };
        boolean isTaken = false;
        try {
            var lease = leases == null ? null : new TickLease(queue, name, leases, unitOfWork, environment);
            isTaken = lease == null || lease.take();
            return isTaken ? new Taken(lease, leave) : null;
        } finally {
            if (!isTaken) leave.run();
        }
    }

    private final class Taken implements Turn {
        private final @Nullable TickLease lease;
        private final Runnable leave;
        private volatile CountDownLatch handler = new CountDownLatch(0);

        Taken(@Nullable TickLease lease, Runnable leave) {
            this.lease = lease;
            this.leave = leave;
        }

        @Override
        public <R> R during(Callable<R> work) throws Exception {
            handler = new CountDownLatch(1);
            try {
                return work.call();
            } finally {
                handler.countDown();
            }
        }

        /** The check locks a row, so it comes after the callbacks of the application. */
        @Override
        public void guard(OwnedTransaction transaction) {
            var held = lease;
            if (held != null)
                transaction
                        .framework()
                        .afterCallbacks(() -> DatabaseOutage.ask(() -> {
                            held.requireHeld(transaction, isOnce);
                            return held;
                        }));
        }

        /** A handler that ignores its timeout may still commit other transactions. It must not stop the job for ever. */
        @Override
        public void close() {
            if (handler.getCount() == 0) end();
            else Thread.ofVirtual().name("tidings-tick-lease").start(this::endAfterHandler);
        }

        private void endAfterHandler() {
            try {
                environment.await(handler, Ticks.GRACE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                end();
            }
        }

        private void end() {
            try {
                if (lease != null) lease.release();
            } finally {
                leave.run();
            }
        }
    }

    /** Returns the time until a tick asks for its turn again. It grows with the tick's age, so a backlog asks rarely. */
    public Duration delayOf(String queue, Message<?> tick) {
        var age = Duration.between(tick.time(), environment.now());
        if (age.compareTo(Ticks.GRACE) > 0) warnOfBacklog(queue, tick, age);
        long millis = Math.clamp(age.toMillis() / 4, SHORTEST_DELAY.toMillis(), LONGEST_DELAY.toMillis());
        return Duration.ofMillis((long) (millis * (0.5 + environment.random().nextDouble() / 2)));
    }

    private void warnOfBacklog(String queue, Message<?> tick, Duration age) {
        var last = warnedAt;
        if (last != null && environment.nanoTime() - last < Ticks.GRACE.toNanos()) return;
        warnedAt = environment.nanoTime();
        log.warn(
                "late tick waits for another, queue={} {} age={} min. If ticks come faster than their handler ends,"
                        + " change the cron expression, or call allowOverlap()",
                queue,
                tick,
                age.toMinutes());
    }
}
