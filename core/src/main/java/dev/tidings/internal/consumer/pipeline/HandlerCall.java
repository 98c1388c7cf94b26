package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.UnavailableException;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.publish.UnitOfWork;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one call of a handler. They note whether the handler could work at all, and keep a handler from
 * committing after its timeout. Used by the handler's thread.
 */
public final class HandlerCall {

    private final UnitOfWork unitOfWork;
    private final HandlerWatch.Watched watched;
    private final @Nullable HandlerClock clock;
    private final PoolLine.Lines lines;
    private boolean couldWork;
    private boolean isOfFramework;

    /** @param clock null without a timeout */
    HandlerCall(
            UnitOfWork unitOfWork, HandlerWatch.Watched watched, @Nullable HandlerClock clock, PoolLine.Lines lines) {
        this.lines = lines;
        this.unitOfWork = unitOfWork;
        this.watched = watched;
        this.clock = clock;
    }

    public UnitOfWork unitOfWork() {
        return unitOfWork.through(Observed::new);
    }

    public Interception interception() {
        return unitOfWork.interception();
    }

    /**
     * Runs a transaction inside the interceptors. They are the application's code: their failure counts as the
     * handler's, and they have a timeout of their own until they call the handler.
     */
    public <R> R intercepted(Supplier<Message<?>> message, Interception.Work<R> transaction) throws Exception {
        couldWork = true;
        if (clock != null) clock.start();
        return interception().aroundTransaction(message.get(), preparation -> {
            if (clock != null) clock.stop();
            return transaction.run(preparation);
        });
    }

    /** Starts the time again, for the next message of a batch. */
    public void continueWith(Object message) {
        watched.continueWith(message);
        if (clock != null) clock.start();
    }

    /** Returns false if the last transaction did not begin, or got no connection. */
    boolean couldWork() {
        return couldWork;
    }

    private final class Observed implements Transactions {

        private final Transactions transactions;

        Observed(Transactions transactions) {
            this.transactions = transactions;
        }

        @Override
        public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
            couldWork = false;
            var place = lines.toBegin().enter();
            try (var late = LateConnection.watch()) {
                return transactions.call(begun -> {
                    place.close();
                    couldWork = true;
                    var open = new Open(begun, late);
                    return clock == null ? work.run(open) : runInTime(work, open, clock);
                });
            } catch (UnavailableException e) {
                place.failed(e);
                throw e;
            } finally {
                place.close();
                watched.hasConnection(false);
            }
        }

        private <R extends @Nullable Object> R runInTime(Work<R> work, Open open, HandlerClock time) throws Exception {
            time.start();
            try {
                R result = work.run(open);
                open.begun.beforeCommit(() -> {}); // JPA writes now, and may wait for a lock
                return result;
            } finally {
                time.stop();
            }
        }

        @Override
        public boolean goBackToSavepoints() {
            return transactions.goBackToSavepoints();
        }
    }

    private final class Open implements Transactions.Begun {

        private final Transactions.Begun begun;
        private final LateConnection late;
        private boolean isTaken;
        private boolean isCommitting;

        Open(Transactions.Begun begun, LateConnection late) {
            this.begun = begun;
            this.late = late;
        }

        @Override
        public Connection get() {
            if (isTaken) return begun.get();
            couldWork = false;
            var connection = clock == null || isCommitting ? connect() : clock.take(this::connect);
            couldWork = true;
            isTaken = true;
            watched.hasConnection(true);
            return connection;
        }

        /**
         * A framework may have given the handler its connection already. In the line, it would then keep that connection
         * from the handlers before it.
         */
        private Connection connect() {
            if (isOfFramework) return begun.get();
            var place = lines.toConnect().enter();
            try {
                return begun.get();
            } catch (UnavailableException e) {
                place.failed(e);
                throw e;
            } finally {
                place.close();
            }
        }

        @Override
        public @Nullable PendingBatch heldMessages(Function<Supplier<Connection>, PendingBatch> begin) {
            var shared = begun.heldMessages(begin);
            isOfFramework = shared != null;
            if (shared == null) return null;
            // A framework that owns the transaction hands out its connection without asking here.
            late.through(pool -> clock == null ? inLine(pool) : clock.pausedFor(() -> inLine(pool)));
            if (clock != null) get();
            watched.hasConnection(true);
            return shared;
        }

        private Connection inLine(LateConnection.Pool pool) throws SQLException {
            couldWork = false;
            try (var place = lines.toConnect().enter()) {
                try {
                    var connection = pool.connect();
                    couldWork = true;
                    return connection;
                } catch (SQLException e) {
                    if (DatabaseOutage.asUnavailable(e) instanceof UnavailableException outage) place.failed(outage);
                    throw e;
                }
            }
        }

        /** A late handler publishes nothing. The wait for the broker is not the handler's time. */
        @Override
        public void beforeCommit(Runnable action) {
            begun.beforeCommit(() -> {
                if (clock != null) clock.stop();
                isCommitting = true;
                action.run();
            });
        }
    }

    /** Ends the statement and the transaction of a handler with a timeout, but no commit. Any thread may call this. */
    public void abort() {
        if (clock != null) clock.abortConnection();
    }
}
