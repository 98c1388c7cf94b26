package dev.tidings.internal.recurring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.Recurring;
import dev.tidings.StoreException;
import dev.tidings.Transaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Recurrences;
import dev.tidings.spi.store.Recurrences.Position;
import java.net.URI;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The turn of one tick among all instances. It holds no connection while the handler runs. Thread-safe.
 *
 * <p>The lease is a {@link Position} under a source of its own. Its {@code last} is the end of the lease. Its {@code next}
 * is a random time in the far future, which tells the holder, and is never overdue.
 */
final class TickLease implements TickTurns.Turn {

    private static final Logger log = LoggerFactory.getLogger(Recurring.class);

    /** The next tick can begin this long after an instance has died. */
    private static final Duration LASTS = Duration.ofSeconds(30);

    private static final Duration RENEWED_EVERY = Duration.ofSeconds(5);

    /** Leaves time for a commit that the row cannot guard. */
    private static final Duration TRUSTED_FOR = Duration.ofSeconds(15);

    private static final Instant FAR_FUTURE = Instant.parse("9000-01-01T00:00:00Z");

    /** The SQL state of a serialization failure. Handlers repeat it without using an attempt. */
    private static final String CONFLICT = "40001";

    private final URI source;
    private final String name;
    private final Recurrences positions;
    private final UnitOfWork unitOfWork;
    private final Environment environment;
    private final Instant holder;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Position held; // guarded by lock, like the next field
    private long renewedAt;

    TickLease(String queue, String name, Recurrences positions, UnitOfWork unitOfWork, Environment environment) {
        this.source = URI.create("urn:tidings:turn:" + URLEncoder.encode(queue, UTF_8));
        this.name = name;
        this.positions = positions;
        this.unitOfWork = unitOfWork.bookkeeping();
        this.environment = environment;
        this.holder = FAR_FUTURE.plusSeconds(environment.random().nextLong(1L << 34));
    }

    /** Returns null if another tick has the lease. */
    @Nullable
    TickLease take() throws Exception {
        if (!extend(true)) return null;
        Thread.ofVirtual().name("tidings-tick-lease").start(this::renewUntilEnd);
        return this;
    }

    private void renewUntilEnd() {
        while (ended.getCount() > 0) {
            try {
                if (!environment.await(ended, RENEWED_EVERY) && !extend(false)) return;
            } catch (Exception e) {
                log.debug("cannot renew the turn of a tick, name={}: {}", name, e.toString());
            }
        }
    }

    /** Reads the row first, because an earlier write may have lost only its answer. */
    private boolean extend(boolean mayTakeOver) throws Exception {
        lock.lock();
        try {
            if (ended.getCount() == 0) return false;
            long began = environment.nanoTime();
            var reading = positions.read(source, name);
            var found = reading.position();
            boolean isOwn = found != null && found.next().equals(holder);
            if (!isOwn && !(mayTakeOver && isFree(found, reading.now()))) return false;
            var wanted = new Position(reading.now().plus(LASTS).truncatedTo(ChronoUnit.SECONDS), holder);
            if (!replace(found, wanted)) return false;
            held = wanted;
            renewedAt = began;
            return true;
        } catch (SQLException e) {
            if (mayTakeOver && DatabaseOutage.isConflict(e)) return false;
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("cannot take the turn of a tick", e));
        } finally {
            lock.unlock();
        }
    }

    /** A lease that ends too late was written by a wrong clock. */
    private static boolean isFree(@Nullable Position lease, Instant now) {
        return lease == null || !lease.last().isAfter(now) || lease.last().isAfter(now.plus(LASTS.multipliedBy(2)));
    }

    private boolean replace(@Nullable Position from, Position to) throws Exception {
        return unitOfWork.call(null, tx -> positions.replace(tx.connection(), source, name, from, to));
    }

    /**
     * Locks the row until the commit. Above READ COMMITTED, a renewal would make that fail, so the time must do. The
     * transaction then began within the turn, and sees the work of all earlier ticks.
     */
    @Override
    public void requireHeld(Transaction tx) throws SQLException {
        var connection = tx.connection(); // may wait for the pool, and so comes before the lock
        boolean seesRenewals = connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED;
        lock.lock();
        try {
            if (seesRenewals
                    ? positions.replace(connection, source, name, held, requireNonNull(held))
                    : environment.nanoTime() - renewedAt < TRUSTED_FOR.toNanos()) return;
        } finally {
            lock.unlock();
        }
        throw new StoreException(
                "the turn of the tick has run out, so another tick may have begun",
                new SQLTransactionRollbackException("roll back, and repeat the transaction", CONFLICT));
    }

    @Override
    public void close() {
        ended.countDown();
        boolean wasInterrupted = Thread.interrupted(); // an interrupted virtual thread cannot use a socket
        lock.lock();
        try {
            replace(held, new Position(Instant.EPOCH, holder));
        } catch (Exception e) {
            log.debug("the turn of a tick is left to run out, name={}: {}", name, e.toString());
        } finally {
            lock.unlock();
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
