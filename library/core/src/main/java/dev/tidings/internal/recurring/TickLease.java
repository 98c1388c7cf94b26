package dev.tidings.internal.recurring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.Recurring;
import dev.tidings.StoreException;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Recurrences.Position;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The turn of one tick among all instances. It holds no connection while the handler runs. Thread-safe.
 *
 * <p>The lease is a {@link Position} under a source of its own. Its {@code last} is the end of the lease. Its {@code next}
 * is a random time in the far future, which tells the holder, and is never overdue.
 */
final class TickLease {

    private static final Logger log = LoggerFactory.getLogger(Recurring.class);

    /** The next tick can begin this long after an instance has died. */
    private static final Duration LASTS = Duration.ofSeconds(30);

    private static final Duration RENEWED_EVERY = Duration.ofSeconds(5);

    /** Leaves time for a commit that the row cannot guard. */
    private static final Duration TRUSTED_FOR = Duration.ofSeconds(15);

    private static final Instant FAR_FUTURE = Instant.parse("9000-01-01T00:00:00Z");

    private final URI source;
    private final String name;
    private final Recurrences positions;
    private final UnitOfWork unitOfWork;
    private final Environment environment;
    private final Instant holder;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ReentrantLock lock = new ReentrantLock(); // its holder never waits for the pool
    private @Nullable Position held; // guarded by lock
    private volatile long renewedAt;

    TickLease(String queue, String name, Recurrences positions, UnitOfWork unitOfWork, Environment environment) {
        this.source = URI.create("urn:tidings:turn:" + URLEncoder.encode(queue, UTF_8));
        this.name = name;
        this.positions = positions;
        this.unitOfWork = unitOfWork.bookkeeping();
        this.environment = environment;
        this.holder = FAR_FUTURE.plusSeconds(environment.random().nextLong(1L << 34));
    }

    /** Returns false if another tick has the lease. */
    boolean take() throws Exception {
        if (!extend(true)) return false;
        Thread.ofVirtual().name("tidings-tick-lease").start(this::renewUntilEnd);
        return true;
    }

    private void renewUntilEnd() {
        while (ended.getCount() > 0) {
            try {
                if (!environment.await(ended, RENEWED_EVERY) && !extend(false)) return;
            } catch (Exception e) {
                if (ended.getCount() > 0)
                    log.warn(
                            "cannot renew the turn of a tick, name={}; after {} s, another instance may begin a tick beside it: {}",
                            name,
                            LASTS.toSeconds(),
                            e.toString());
            }
        }
    }

    /** Reads the row first, because an earlier write may have lost only its answer. */
    private boolean extend(boolean mayTakeOver) throws Exception {
        try {
            long began = environment.nanoTime();
            var reading = positions.read(source, name);
            var found = reading.position();
            boolean isOwn = found != null && found.next().equals(holder);
            if (!isOwn && !(mayTakeOver && isFree(found, reading.now()))) return false;
            var wanted = new Position(reading.now().plus(LASTS).truncatedTo(ChronoUnit.SECONDS), holder);
            boolean isExtended = unitOfWork.call(null, tx -> {
                var connection = tx.connection();
                lock.lock();
                return ended.getCount() > 0 && positions.replace(connection, source, name, found, wanted);
            });
            if (!isExtended) return false;
            held = wanted;
            renewedAt = began;
            return true;
        } catch (SQLException e) {
            if (mayTakeOver && DatabaseOutage.isConflict(e)) return false;
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("cannot take the turn of a tick", e));
        } finally {
            while (lock.isHeldByCurrentThread()) lock.unlock();
        }
    }

    /** A lease that ends too late was written by a wrong clock. */
    private static boolean isFree(@Nullable Position lease, Instant now) {
        return lease == null || !lease.last().isAfter(now) || lease.last().isAfter(now.plus(LASTS.multipliedBy(2)));
    }

    /**
     * Locks the row until the commit, and renews no more. A recent renewal must do above READ COMMITTED, where it would
     * make the lock fail. The transaction then began within the turn, and sees the work of all earlier ticks.
     *
     * @param mayWrite false if the transaction should not need rights on the tables of Tidings
     */
    void requireHeld(Supplier<Connection> transaction, boolean mayWrite) throws SQLException {
        boolean trustsTime =
                !mayWrite || transaction.get().getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
        if (trustsTime && environment.nanoTime() - renewedAt < TRUSTED_FOR.toNanos()) return;
        var connection = transaction.get();
        lock.lock();
        try {
            ended.countDown();
            if (positions.replace(connection, source, name, held, requireNonNull(held))) return;
        } catch (SQLException e) {
            if (!DatabaseOutage.isConflict(e)) throw e;
        } finally {
            lock.unlock();
        }
        throw new IllegalStateException("The turn of the tick has run out, so another tick may have begun. Nothing was"
                + " committed. If this happens again, give the pool a spare connection for the renewals of the turn.");
    }

    void release() {
        ended.countDown();
        boolean wasInterrupted = Thread.interrupted(); // an interrupted virtual thread cannot use a socket
        try {
            unitOfWork.call(null, tx -> {
                var connection = tx.connection();
                lock.lock();
                try {
                    return positions.replace(connection, source, name, held, new Position(Instant.EPOCH, holder));
                } finally {
                    lock.unlock();
                }
            });
        } catch (Exception e) {
            log.debug("the turn of a tick is left to run out, name={}: {}", name, e.toString());
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
