package dev.tidings.spring;

import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import java.sql.Connection;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Spring transactions for handlers, so that JdbcClient and JPA share the connection. */
final class SpringTransactions implements Transactions, UsedKeys.Holder {

    private final PlatformTransactionManager manager;
    private final Flushing flushing;
    private final TransactionConnection connections;

    SpringTransactions(PlatformTransactionManager manager, TransactionConnection connections) {
        this.manager = manager;
        this.flushing = Flushing.of(manager);
        this.connections = connections;
    }

    @Override
    public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
        try {
            var propagation = PendingUntilCommit.isJoinable()
                    ? TransactionDefinition.PROPAGATION_REQUIRED
                    : TransactionDefinition.PROPAGATION_REQUIRES_NEW;
            return runAndCommit(work, manager.getTransaction(new DefaultTransactionDefinition(propagation)));
        } catch (Exception e) {
            throw DatabaseOutage.asUnavailable(e, SpringTransactions::noConnection);
        }
    }

    /**
     * Returns false: a rollback to a savepoint does not undo changes that JPA or a synchronization keeps for the
     * commit.
     */
    @Override
    public boolean goBackToSavepoints() {
        return false;
    }

    @Override
    public boolean isActive() {
        return TransactionSynchronizationManager.isActualTransactionActive();
    }

    @Override
    public boolean havePersistenceContext() {
        return flushing.needed();
    }

    @Override
    public @Nullable UsedKeys usedKeys() {
        return PendingUntilCommit.keysOfThread();
    }

    /** Recognizes Spring's exceptions, because a JPA provider may not wrap an SQLException. */
    private static boolean noConnection(Throwable cause) {
        return cause instanceof CannotCreateTransactionException || cause instanceof CannotGetJdbcConnectionException;
    }

    private <R extends @Nullable Object> R runAndCommit(Work<R> work, TransactionStatus status) throws Exception {
        R result;
        BegunBySpring begun = null;
        try {
            begun = new BegunBySpring(status);
            result = work.run(begun);
            if (status.isNewTransaction()) PendingUntilCommit.leaveLast();
        } catch (Exception | Error e) {
            if (begun != null) {
                begun.ended = true;
                StandbyConnection.discardAfter(e, begun.connection);
            }
            rollBackBecauseOf(e, status);
            throw e;
        }
        var held = PendingUntilCommit.registered();
        try {
            manager.commit(status);
        } catch (RuntimeException e) {
            throw held != null && held.isCommitting() ? DatabaseOutage.asUnconfirmed(e) : e;
        } finally {
            begun.ended = true;
        }
        return result;
    }

    /** Rolls back. Its own failure is secondary: after a lost connection the rollback fails too. */
    private void rollBackBecauseOf(Throwable failure, TransactionStatus status) {
        try {
            manager.rollback(status);
        } catch (RuntimeException | Error e) {
            if (!e.equals(failure)) failure.addSuppressed(e); // the JVM may throw the same OutOfMemoryError twice
        }
    }

    private final class BegunBySpring implements Begun {

        private final TransactionStatus status;
        private final Supplier<Connection> connection;
        private final Thread thread = Thread.currentThread();
        private volatile boolean ended; // read by threads that kept a reference

        BegunBySpring(TransactionStatus status) {
            this.status = status;
            this.connection = connections.of(status);
        }

        @Override
        public Connection get() {
            if (ended || Thread.currentThread() != thread)
                throw new IllegalStateException("the transaction has ended, or belongs to another thread");
            return connection.get();
        }

        @Override
        public @Nullable PendingBatch heldMessages(Function<Supplier<Connection>, PendingBatch> begin) {
            return PendingUntilCommit.forWork(status, () -> begin.apply(connection));
        }

        @Override
        public void beforeCommit(Runnable action) {
            flushing.of(status);
            action.run();
        }
    }
}
