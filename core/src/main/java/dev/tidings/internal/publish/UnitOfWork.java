package dev.tidings.internal.publish;

import dev.tidings.Correlation;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.internal.context.Interception;
import dev.tidings.spi.Transactions;
import java.sql.Connection;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs work in a {@link Transaction} together with the messages that it publishes. Thread-safe. */
public interface UnitOfWork {

    /**
     * Runs the work, publishes its messages, and commits. If the work throws, nothing is published or committed.
     *
     * @param correlation passed on to the messages; null starts a new chain
     * @throws Exception any exception of the work; {@link UnavailableException} if broker or database did not answer
     */
    <R extends @Nullable Object> R call(@Nullable Correlation correlation, Work<R> work) throws Exception;

    /** Work in a transaction. */
    interface Work<R extends @Nullable Object> {
        R run(Transaction tx) throws Exception;
    }

    /**
     * Runs work that does several things in one transaction, each with a correlation of its own.
     *
     * @throws Exception as {@link #call}
     */
    <R extends @Nullable Object> R callAll(BatchWork<R> work) throws Exception;

    /** Returns a unit of work whose transactions go through a wrapper. */
    UnitOfWork through(UnaryOperator<Transactions> wrapper);

    /** Returns the interceptors that the messages pass, and that surround the handlers. */
    Interception interception();

    /** Work that consists of several parts. */
    interface BatchWork<R extends @Nullable Object> {
        R run(Batch batch) throws Exception;
    }

    /** A transaction of several parts. */
    interface Batch {

        Connection connection();

        /**
         * Runs one part. Its messages are published with those of the other parts, in the order of the parts. If it
         * throws, its messages are dropped, and the caller must undo its changes in the database.
         */
        <R extends @Nullable Object> R part(@Nullable Correlation correlation, Work<R> work) throws Exception;

        /** Drops the messages of further parts while this is set. */
        void setMuted(boolean isMuted);
    }
}
