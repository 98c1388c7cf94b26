package dev.tidings.internal.transaction;

import dev.tidings.Correlation;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.MessageFactory;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Runs work in a {@link Transaction} together with the messages that it publishes. Thread-safe. */
public final class UnitOfWork implements UsedKeys.Holder {

    private final Transactions transactions;
    private final Transactions ofBookkeeping;
    private final MessageFactory factory;
    private final PublishStrategy strategy;
    private final @Nullable ConnectionLease lease;

    UnitOfWork(
            Transactions transactions,
            Transactions ofBookkeeping,
            MessageFactory factory,
            PublishStrategy strategy,
            @Nullable ConnectionLease lease) {
        this.transactions = transactions;
        this.ofBookkeeping = ofBookkeeping;
        this.factory = factory;
        this.strategy = strategy;
        this.lease = lease;
    }

    /** Work in a transaction. */
    public interface Work<R extends @Nullable Object> {
        R run(Transaction tx) throws Exception;
    }

    /** Work that consists of several parts. */
    public interface BatchWork<R extends @Nullable Object> {
        R run(Batch batch) throws Exception;
    }

    /** Returns the unit of work for one call of a handler. */
    public UnitOfWork under(ConnectionLease ofHandler) {
        return new UnitOfWork(transactions, ofBookkeeping, factory, strategy, ofHandler);
    }

    /** Returns the unit of work for transactions that run no handler. They need no persistence context and no tenant. */
    public UnitOfWork bookkeeping() {
        return new UnitOfWork(ofBookkeeping, ofBookkeeping, factory, strategy, lease);
    }

    /** Returns whether a framework chooses how these transactions begin. */
    public boolean isOfFramework() {
        return !transactions.equals(ofBookkeeping);
    }

    public int poolSize() {
        return transactions.poolSize();
    }

    /** Returns the interceptors that the messages pass, and that surround the handlers. */
    public Interception interception() {
        return factory.interception();
    }

    @Override
    public @Nullable UsedKeys usedKeys() {
        return transactions instanceof UsedKeys.Holder holder ? holder.usedKeys() : null;
    }

    /**
     * Runs the work, publishes its messages, and commits. If the work throws, nothing is published or committed.
     *
     * @param correlation passed on to the messages; null starts a new chain
     * @throws Exception any exception of the work; {@link UnavailableException} if broker or database did not answer
     */
    public <R extends @Nullable Object> R call(@Nullable Correlation correlation, Work<R> work) throws Exception {
        return callAll(batch -> batch.run(correlation, work));
    }

    /** Runs work as {@link #call} does. Each of its parts has a correlation of its own. */
    public <R extends @Nullable Object> R callAll(BatchWork<R> work) throws Exception {
        var own = new AtomicReference<@Nullable OwnedTransaction>();
        Transactions.Work<R> whole = begun -> {
            var shared = begun.heldMessages(this::ownerOf);
            var owner = shared instanceof OwnedTransaction known ? known : ownerOf(begun);
            var batch = new Batch(owner, shared == null ? owner : shared);
            if (lease != null) owner.runUnder(lease);
            try {
                R value = lease == null ? work.run(batch) : lease.inTime(begun, shared != null, () -> work.run(batch));
                if (shared != null) {
                    if (lease != null) owner.handlerReturned();
                    return value;
                }
                own.set(owner);
                owner.expectEnd();
                if (!owner.isEmpty()) begun.beforeCommit(owner::release);
                else if (owner.hasWritten()) owner.requireNoFailedStatement();
                return value;
            } catch (Exception e) {
                if (DatabaseOutage.isReadOnly(e)) discard(begun, e);
                throw e;
            }
        };
        try {
            R result = lease == null ? transactions.call(whole) : lease.transact(transactions, whole);
            var owner = own.get();
            if (owner != null) owner.committed();
            return result;
        } finally {
            var owner = own.get();
            if (owner != null) owner.ended();
        }
    }

    private OwnedTransaction ownerOf(Supplier<Connection> connection) {
        return OwnedTransaction.of(connection, !transactions.havePersistenceContext(), factory, strategy);
    }

    /** A pool would keep a connection whose server refuses to write. */
    private static void discard(Supplier<Connection> transaction, Exception failure) {
        try {
            if (!transaction.get().isReadOnly()) transaction.get().abort(Runnable::run);
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    /** A transaction of several parts. */
    public static final class Batch {

        private final OwnedTransaction owner;
        private final PendingBatch messages; // the owner, unless a framework has wrapped it

        private Batch(OwnedTransaction owner, PendingBatch messages) {
            this.owner = owner;
            this.messages = messages;
        }

        public Connection connection() {
            return owner.connection();
        }

        public CaughtFailures failures() {
            return owner.failures();
        }

        /** Drops the messages of further parts while this is set. */
        public void setMuted(boolean isMuted) {
            messages.setMuted(isMuted);
        }

        /** Lets the next part see what it would see alone. Returns false if it needs another transaction for that. */
        public boolean prepareNext() {
            return owner.prepareNext();
        }

        /**
         * Runs one part. If it throws, its messages are dropped, and the caller must undo its changes in the database.
         * The parts share a thread, so the known contexts and an interrupt that this one leaves are removed.
         */
        public <R extends @Nullable Object> R part(@Nullable Correlation correlation, Work<R> work) throws Exception {
            owner.order().restart();
            owner.ids().begin(null);
            var logContext = MDC.getCopyOfContextMap();
            var restore = owner.framework().keepThreadState();
            return run(correlation, tx -> {
                R result = work.run(tx);
                Thread.interrupted(); // the lease still knows of a shutdown or a timeout
                owner.framework().writeChanges();
                restore.run();
                if (logContext == null) MDC.clear();
                else MDC.setContextMap(logContext);
                return result;
            });
        }

        /** Runs a part that has several causes, so that each of its messages starts a chain. */
        public <R extends @Nullable Object> R partWithoutCause(Work<R> work) throws Exception {
            owner.correlate(null);
            return part(null, work);
        }

        private <R extends @Nullable Object> R run(@Nullable Correlation correlation, Work<R> work) throws Exception {
            int before = messages.size();
            if (correlation != null) owner.correlate(correlation);
            try {
                return UsedKeys.in(messages, () -> new OpenTransaction(messages, owner, correlation).run(work));
            } catch (Exception | Error e) {
                messages.removeAfter(before);
                throw e;
            }
        }
    }
}
