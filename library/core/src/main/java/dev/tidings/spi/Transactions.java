package dev.tidings.spi;

import static java.util.Objects.requireNonNull;

import dev.tidings.UnavailableException;
import dev.tidings.internal.transaction.JdbcTransactions;
import java.sql.Connection;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The way to run database transactions: by JDBC, by Spring, or not at all.
 *
 * <p>Thread-safe. Takes a connection only when the work asks for it, so that handlers that wait for the network hold
 * none.
 */
public interface Transactions {

    /**
     * Runs work, commits when it returns, and rolls back when it throws an exception.
     *
     * @throws Exception from the work; {@link UnavailableException} if the database did not answer;
     *     {@link dev.tidings.UnconfirmedException} if it did not confirm the commit, so that the work may have taken
     *     effect
     */
    <R extends @Nullable Object> R call(Work<R> work) throws Exception;

    /**
     * Returns whether a framework has begun a transaction on the calling thread. Tidings refuses a request then.
     * Default false.
     */
    default boolean isActive() {
        return false;
    }

    /** Returns whether that transaction can still lose changes by a rollback. Default {@link #isActive()}. */
    default boolean canRollBack() {
        return isActive();
    }

    /**
     * Returns whether a rollback to a savepoint undoes all changes since then. Default true. False if a framework holds
     * changes outside the connection until the commit, as a persistence context does. Tidings then uses the store's
     * transactions for work that runs no handler.
     */
    default boolean goBackToSavepoints() {
        return true;
    }

    /**
     * Returns whether each transaction has a persistence context, which keeps entities and may belong to one tenant.
     * Handlers then share a transaction only if Tidings can clear that context, and if there are no interceptors or
     * propagated extensions. Default: the opposite of
     * {@link #goBackToSavepoints}.
     */
    default boolean havePersistenceContext() {
        return !goBackToSavepoints();
    }

    /**
     * Returns whether the thread's context, such as a tenant, may choose or set up the connection; default false. With
     * interceptors, each message then gets a transaction of its own, which begins inside them.
     */
    default boolean dependOnThread() {
        return false;
    }

    /**
     * Returns the most connections that the pool opens; default 0, for unknown. Handlers leave some of them free, so that
     * one which needs a second connection gets it.
     */
    default int poolSize() {
        return 0;
    }

    /** Returns transactions on the connections of a pool, at the isolation level READ COMMITTED. */
    static Transactions jdbc(DataSource dataSource) {
        return new JdbcTransactions(requireNonNull(dataSource, "dataSource"), dataSource::getConnection);
    }

    /** Returns transactions for services without a database. A call for a connection throws an exception. */
    static Transactions none() {
        return new NoTransactions();
    }

    /** Work that runs in a transaction. */
    interface Work<R extends @Nullable Object> {
        R run(Begun transaction) throws Exception;
    }

    /** A transaction that has begun. It belongs to the thread that runs its work. */
    @FunctionalInterface
    interface Begun extends Supplier<Connection> {

        /**
         * Returns the transaction's connection, always the same one.
         *
         * @throws IllegalStateException after the end of the transaction, or on another thread; no connection is taken
         *     then
         */
        @Override
        Connection get();

        /**
         * Returns the messages of the whole transaction, if others publish in it too: a larger transaction around this
         * work, or a publisher for the thread. All messages then leave in the order of the calls. The owner of the
         * transaction {@linkplain PendingBatch#release() releases} them just before the commit, and
         * {@linkplain PendingBatch#committed() reports} the commit.
         *
         * <p>By default this is null: the work has messages of its own, which leave when it has returned.
         *
         * @param begin makes the batch from a supplier of the transaction's connection, if there is none yet
         */
        default @Nullable PendingBatch heldMessages(Function<Supplier<Connection>, PendingBatch> begin) {
            return null;
        }

        /**
         * Runs an action after the work has returned, to store the work's own messages. A framework that holds changes
         * back until the commit writes them first. By default the action runs at once.
         */
        default void beforeCommit(Runnable action) {
            action.run();
        }
    }
}
