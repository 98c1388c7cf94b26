package dev.tidings.internal.transaction;

import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.transaction.ConnectionLimiter.Blame;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handlers of one queue that hold a connection, or wait for one. Thread-safe. */
public final class PoolShare {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** After this time a handler goes on to the pool, which has a timeout of its own. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private static final long QUICK = Duration.ofMillis(250).toNanos();
    private static final long SLOW = Duration.ofSeconds(1).toNanos();
    private static final long SHUT_OUT = Duration.ofSeconds(3).toNanos();

    /** Long enough for a scrape to see it. */
    private static final long BLAME_LASTS = Duration.ofSeconds(30).toNanos();

    private final String queue;
    private final PoolPermits permits;
    private final PoolPermits.Account account;
    private final ConnectionLimiter limiter;
    private final Environment environment;
    private final Set<Loan> loans = ConcurrentHashMap.newKeySet();
    private volatile long servedAt;
    private @Nullable Blame blame; // guarded by this, like the next field
    private long blamedAt;

    PoolShare(String queue, PoolPermits permits, ConnectionLimiter limiter, Environment environment) {
        this.queue = queue;
        this.permits = permits;
        this.account = permits.open();
        this.limiter = limiter;
        this.environment = environment;
        this.servedAt = environment.nanoTime();
    }

    String queue() {
        return queue;
    }

    /** Begins a handler's wait. The caller {@linkplain Loan#end ends} the result. */
    Loan ask() {
        var loan = new Loan();
        loans.add(loan);
        return loan;
    }

    /** Returns whether its handlers have waited for seconds, and none of them has had a connection. */
    boolean isShutOut() {
        long now = environment.nanoTime();
        return now - servedAt > SHUT_OUT
                && loans.stream().noneMatch(each -> each.isTaken)
                && loans.stream().anyMatch(each -> now - each.since > SHUT_OUT);
    }

    /** Handlers that all stand still may wait for each other. A program can rely on that if it sizes its pool for them. */
    private boolean await(Semaphore request) throws InterruptedException {
        for (long waited = 0; waited < LONGEST_WAIT.toNanos(); waited += SLOW) {
            if (environment.tryAcquire(request, 1, Duration.ofNanos(SLOW))) return true;
            if (loans.size() < limiter.poolSize() && standsStill()) permits.lendTo(account);
        }
        return false;
    }

    private boolean standsStill() {
        long now = environment.nanoTime();
        return loans.stream().allMatch(each -> !each.isTaken || each.isSlow(now));
    }

    void blameIfSlow(List<String> waiting) {
        long now = environment.nanoTime();
        int slow = (int) loans.stream().filter(each -> each.isSlow(now)).count();
        if (slow == 0) return;
        var found = new Blame(queue, slow, waiting);
        if (note(found, now)) log.warn("pool held, queue={}: {}", queue, found.reason());
    }

    /** Returns whether the blame is new. */
    private synchronized boolean note(Blame found, long now) {
        boolean isNew = blame().isEmpty();
        blame = found;
        blamedAt = now;
        return isNew;
    }

    synchronized Optional<Blame> blame() {
        return Optional.ofNullable(blame).filter(any -> environment.nanoTime() - blamedAt < BLAME_LASTS);
    }

    /** One handler's use of the pool. Any thread may end it. */
    final class Loan {

        private final AtomicBoolean hasPermit = new AtomicBoolean();
        private volatile long since = environment.nanoTime(); // of the wait, and then of the connection
        private volatile boolean isTaken;

        /**
         * Waits for a permit. After a long time or an interrupt, the handler goes on without one.
         *
         * @throws UnavailableException if the pool has failed another handler meanwhile. Otherwise all would wait for a
         *     dead database one after another
         */
        @SuppressWarnings("ReferenceEquality") // each failure is a new object
        void awaitPermit() {
            var before = limiter.lastFailure();
            var request = permits.ask(account);
            boolean isGranted = request == null;
            try {
                if (request != null) isGranted = await(request);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the pool must see the interrupt
            } finally {
                hasPermit.set(request == null || isGranted || !permits.withdraw(account, request));
            }
            var failure = limiter.lastFailure();
            if (request == null || !isGranted || failure == null || failure == before) return;
            releasePermit(false);
            throw new UnavailableException(String.valueOf(failure.getMessage()), failure);
        }

        void taken() {
            since = environment.nanoTime();
            isTaken = true;
            if (!limiter.limitsHolders()) releasePermit(true);
        }

        void failed(Exception failure) {
            if (hasPermit.get()) limiter.failed(failure);
        }

        private boolean isSlow(long now) {
            return isTaken && now - since > SLOW;
        }

        /** Idempotent. */
        void end() {
            long now = environment.nanoTime();
            try {
                if (isSlow(now) && loans.contains(this))
                    limiter.look(); // the last moment at which others wait for this one
            } finally {
                if (loans.remove(this) && isTaken) servedAt = now;
                releasePermit(isTaken && now - since < QUICK);
            }
        }

        private void releasePermit(boolean wasQuick) {
            if (hasPermit.getAndSet(false)) permits.release(account, wasQuick);
        }
    }
}
