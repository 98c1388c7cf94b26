package dev.tidings.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.context.WorkContext;
import dev.tidings.spi.Transactions;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one call of a handler. The first one needs a permit, and the wait for it costs the handler neither
 * time nor an attempt. It belongs to the handler's thread; others may {@link #abort}, {@link #revoke} and
 * {@link #giveBack}.
 */
public final class ConnectionLease implements AutoCloseable {

    private final Thread thread = Thread.currentThread();
    private final PoolShare share;
    private final @Nullable Deadline deadline;
    private final @Nullable String isolation;
    private final Consumer<Boolean> hasConnection;
    private final BooleanSupplier isCancelled;
    private final AtomicInteger held = new AtomicInteger();
    private volatile PoolShare.@Nullable Loan loan;
    private volatile @Nullable Connection ofTransaction;
    private boolean isOfFramework;
    private boolean isCutOff = true;
    private boolean hasCommitted;
    private boolean hasCommittedEarly;

    /** @param isCancelled true from just before Tidings interrupts the handler */
    public ConnectionLease(
            PoolShare share,
            @Nullable Deadline deadline,
            @Nullable String isolation,
            Consumer<Boolean> hasConnection,
            BooleanSupplier isCancelled) {
        this.share = share;
        this.deadline = deadline;
        this.isolation = isolation;
        this.hasConnection = hasConnection;
        this.isCancelled = isCancelled;
    }

    /** Work that may throw one kind of checked exception. */
    public interface Step<R extends @Nullable Object, X extends Exception> {
        R run() throws X;
    }

    /** Returns null outside a handler. A framework asks its pool directly, so only the context connects the two. */
    public static @Nullable ConnectionLease ofThread() {
        return WorkContext.find(ConnectionLease.class);
    }

    /** Returns whether the last transaction did not begin, or got no connection. */
    public boolean isCutOff() {
        return isCutOff;
    }

    /** The handler may have caught its interrupt and returned, with only a part of its work done. */
    public void requireNotCancelled() {
        if (isCancelled.getAsBoolean())
            throw new IllegalStateException(
                    "A shutdown or a timeout has interrupted the handler. Nothing was committed.");
    }

    /**
     * Returns the check for the commit of a further transaction that begins now, on this thread. One that begins after
     * the interrupt may note the failure, and one after the handler's commit would not be repeated. So both may commit.
     */
    public static Runnable guardOfNewTransaction() {
        var lease = ofThread();
        return lease == null || lease.hasCommitted || lease.isCancelled.getAsBoolean()
                ? () -> {}
                : lease::requireNotCancelled;
    }

    void committed() {
        hasCommitted = true;
    }

    void commitsEarly() {
        hasCommittedEarly = true;
    }

    /** Returns whether the handler has committed its transaction itself, without the note that its work is done. */
    public boolean hasCommittedEarly() {
        return hasCommittedEarly;
    }

    /** Notes that code of the application runs before a transaction. */
    public void reachedApplication() {
        isCutOff = false;
    }

    public <R extends @Nullable Object> R transact(Transactions transactions, Transactions.Work<R> work)
            throws Exception {
        isCutOff = true;
        hasCommitted = false;
        try {
            return transactions.call(work);
        } finally {
            if (ofTransaction != null && !isOfFramework) giveBack();
            ofTransaction = null;
            hasConnection.accept(false);
        }
    }

    /** @param byFramework whether a framework hands out the connection. It then calls {@link #take} itself */
    public <R extends @Nullable Object> R inTime(Transactions.Begun begun, boolean byFramework, Step<R, Exception> work)
            throws Exception {
        isOfFramework = byFramework;
        // The call makes Hibernate connect on this thread. The thread that aborts must not do that.
        if (byFramework && deadline != null) connection(begun).isClosed();
        hasConnection.accept(byFramework);
        if (isolation != null) {
            try (var statement = connection(begun).createStatement()) {
                // The comment keeps this SET from ending a batch, whose messages all have this level.
                statement.execute("/* for all of a batch */ set transaction isolation level " + isolation);
            }
        }
        isCutOff = false;
        if (deadline == null) return work.run();
        deadline.start();
        try {
            R result = work.run();
            begun.beforeCommit(() -> {}); // JPA writes now, and may wait for a lock
            return result;
        } finally {
            deadline.stop();
        }
    }

    /** Returns the connection of the running transaction. */
    public Connection connection(Supplier<Connection> source) {
        if (ofTransaction != null) return source.get();
        Step<Connection, RuntimeException> connect = () -> ofTransaction = source.get();
        var connection = isOfFramework ? connect.run() : take(connect);
        hasConnection.accept(true);
        return connection;
    }

    /**
     * Takes a connection, until {@link #giveBack}. A handler that holds another one must neither wait for a permit nor
     * stop its time, because others may be waiting for that one.
     */
    public <R, X extends Exception> R take(Step<R, X> pool) throws X {
        if (!Thread.currentThread().equals(thread)) throw new IllegalStateException("there is no connection to abort");
        boolean isFirst = held.get() == 0;
        var left = isFirst && deadline != null ? deadline.stop() : null;
        var first = isFirst ? share.ask() : null;
        if (first != null) loan = first;
        held.incrementAndGet();
        try {
            if (first != null) first.awaitPermit();
            R taken = pool.run();
            if (first != null) first.taken();
            return taken;
        } catch (Exception e) {
            isCutOff |= isFirst;
            if (first != null) first.failed(e);
            giveBack();
            throw e;
        } finally {
            if (left != null) requireNonNull(deadline).runFor(left);
        }
    }

    public void giveBack() {
        if (held.decrementAndGet() == 0) endLoan();
    }

    private void endLoan() {
        var ending = loan;
        if (ending != null) ending.end();
    }

    public void abort() {
        var connection = ofTransaction;
        if (connection == null) return;
        // Without the lease, a lazy connection would wait for the pool, only to be aborted.
        WorkContext.with(this, () -> {
            PostgresDriver.abort(connection);
            return this;
        });
    }

    /** Frees the place in the pool of a handler that does not end. A pool does not notice an abort. */
    public void revoke() {
        PostgresDriver.attempt(() -> {
            var connection = ofTransaction;
            if (connection != null) connection.close();
            return this;
        });
        endLoan();
    }

    @Override
    public void close() {

        endLoan();
    }
}
