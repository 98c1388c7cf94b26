package dev.tidings.internal.consumer.concurrency;

import static java.util.Objects.requireNonNull;

import dev.tidings.CircuitBreaker;
import dev.tidings.CircuitBreaker.State;
import dev.tidings.CommandHandler;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.internal.handler.Handling;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds messages while a circuit breaker is open. While it is half open, one message at a time passes. Thread-safe. */
public final class BreakerGate {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** Poll interval, because a breaker may become half open without telling. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private final String queue;
    private final @Nullable CircuitBreaker breaker;
    private final Predicate<Throwable> isOwnOutage;
    private final Stopping stopping;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AtomicLong changes = new AtomicLong();
    private final AtomicBoolean probing = new AtomicBoolean();
    private final AtomicLong openedAt = new AtomicLong(); // 0 while closed
    private volatile Consumer<Duration> closed = openFor -> {};
    private volatile Runnable listener = () -> {};
    private final Runnable unsubscribe;

    /**
     * @param breaker null lets every message pass
     * @param isOwnOutage recognizes failures of the broker or database of Tidings; the breaker does not count them
     */
    public BreakerGate(
            String queue,
            @Nullable CircuitBreaker breaker,
            Predicate<Throwable> isOwnOutage,
            Stopping stopping,
            Environment environment) {
        this.queue = queue;
        this.breaker = breaker;
        this.isOwnOutage = isOwnOutage;
        this.stopping = stopping;
        this.environment = environment;
        this.unsubscribe = breaker == null ? () -> {} : breaker.onChange(this::changed);
    }

    public State state() {
        return breaker == null ? State.CLOSED : breaker.state();
    }

    /** @param listener gets the length of each outage when the breaker closes; it must not block */
    public void onClosed(Consumer<Duration> listener) {
        closed = listener;
    }

    /** @param listener runs after each change of the breaker's state; it must not block */
    public void onChange(Runnable listener) {
        this.listener = listener;
    }

    /** Unsubscribes from the breaker, which may outlive the consumer. */
    public void close() {
        unsubscribe.run();
    }

    private void changed() {
        long now = environment.nanoTime();
        if (state() != State.CLOSED) {
            if (openedAt.compareAndSet(0, now | 1))
                log.warn("circuit breaker opened, queue={} breaker={}; messages wait", queue, nameOfBreaker());
        } else {
            long opened = openedAt.getAndSet(0);
            if (opened != 0) closed.accept(Duration.ofNanos(now - opened));
        }
        listener.run();
        lookAgain();
    }

    private String nameOfBreaker() {
        return breaker == null ? "" : breaker.name();
    }

    /** Wakes waiting threads: the breaker has changed, or the consumer stops. */
    public void lookAgain() {
        changes.incrementAndGet();
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a permit, up to one second. Returns null if there is none yet, or if the consumer stops. */
    public @Nullable Permit enter() {
        if (breaker == null) return Permit.FREE;
        try {
            long seen = changes.get();
            var permit = permit(breaker);
            if (permit != null) return permit;
            awaitChange(seen);
            return stopping.begun() ? null : permit(breaker);
        } catch (InterruptedException e) {
            return null; // only stopping interrupts
        }
    }

    /**
     * Asks the breaker without holding our lock. The breaker calls us while it holds its own, so the two threads could
     * deadlock.
     */
    private @Nullable Permit permit(CircuitBreaker breaker) {
        boolean probe = breaker.state() != State.CLOSED;
        if (probe && !probing.compareAndSet(false, true)) return null;
        boolean begun = false;
        try {
            begun = breaker.tryBegin();
            return begun ? new Permit(breaker, this, probe) : null;
        } finally {
            if (probe && !begun) probing.set(false);
        }
    }

    private void awaitChange(long seen) throws InterruptedException {
        lock.lock();
        try {
            long left = LONGEST_WAIT.toNanos();
            while (left > 0 && changes.get() == seen && !stopping.begun()) left = environment.awaitNanos(changed, left);
        } finally {
            lock.unlock();
        }
    }

    private void probed() {
        probing.set(false);
        lookAgain();
    }

    /** Allows one attempt, and is closed when the attempt has ended. The breaker hears one result. Thread-safe. */
    public static final class Permit implements Handling.Guard, AutoCloseable {

        /** The permit without a breaker. */
        public static final Permit FREE = new Permit(null, null, false);

        private final @Nullable CircuitBreaker breaker;
        private final @Nullable BreakerGate gate;
        private final boolean probe;
        private final AtomicBoolean told = new AtomicBoolean();
        private volatile @Nullable Long began;
        private volatile @Nullable Throwable reported;
        private volatile boolean withholdsFailure;

        private Permit(@Nullable CircuitBreaker breaker, @Nullable BreakerGate gate, boolean probe) {
            this.breaker = breaker;
            this.gate = gate;
            this.probe = probe;
        }

        /** Returns whether a failure counts as an attempt. During an outage that the breaker knows of, it does not. */
        public boolean counts() {
            return breaker == null || (!probe && breaker.state() == State.CLOSED);
        }

        /** Keeps a failure of this attempt from opening the breaker. */
        public void withholdFailure() {
            withholdsFailure = breaker != null;
        }

        /** Returns whether the handler has failed in a way that concerns the breaker. */
        public boolean hasFailed() {
            return reported != null;
        }

        /** Asks the breaker about the failure of this attempt. See {@link CircuitBreaker#suspectsOutage}. */
        public boolean suspectsOutage(Duration sinceLastFailure) {
            var failure = reported;
            return breaker != null && failure != null && breaker.suspectsOutage(failure, sinceLastFailure);
        }

        @Override
        public <T> MessageHandler<T> around(MessageHandler<T> handler) {
            return breaker == null
                    ? handler
                    : (message, tx) -> tell(breaker, () -> {
                        handler.on(message, tx);
                        return message;
                    });
        }

        @Override
        public <C, R> CommandHandler<C, R> aroundAnswering(CommandHandler<C, R> handler) {
            return breaker == null ? handler : (message, tx) -> tell(breaker, () -> handler.on(message, tx));
        }

        private <R> R tell(CircuitBreaker breaker, Callable<R> call) throws Exception {
            began = time();
            R result;
            try {
                result = call.call();
            } catch (Throwable e) {
                if (!requireNonNull(gate).isOwnOutage.test(e)) failed(e);
                throw e;
            }
            if (!told.getAndSet(true)) breaker.succeeded(since(requireNonNull(began)));
            return result;
        }

        /** Reports a failure of the handler, unless the handler has not begun or its result is reported already. */
        public void failed(Throwable failure) {
            var start = began;
            if (breaker == null || start == null || told.getAndSet(true)) return;
            reported = failure;
            if (withholdsFailure) breaker.notBegun();
            else breaker.failed(since(start), failure);
        }

        private Duration since(long began) {
            return Duration.ofNanos(time() - began);
        }

        private long time() {
            return requireNonNull(gate).environment.nanoTime();
        }

        @Override
        public void close() {
            if (breaker != null && !told.getAndSet(true)) breaker.notBegun();
            if (gate != null && probe) gate.probed();
        }
    }
}
