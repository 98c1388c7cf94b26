package dev.tidings.spring.internal.transaction;

import dev.tidings.UnconfirmedException;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.ConnectionLimiter;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.WorkThread;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedRuntimeException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Spring transactions for handlers, so that JdbcClient and JPA share the connection. */
final class SpringTransactions implements Transactions, UsedKeys.Holder {

    private final PlatformTransactionManager manager;
    private final DataSource dataSource;
    private final boolean isLazy;
    private final boolean dependOnThread;

    SpringTransactions(PlatformTransactionManager manager, DataSource dataSource) {
        var lazy = PoolOfHandlers.unwrap(dataSource, LazyConnectionDataSourceProxy.class);
        this.manager = manager;
        this.dataSource = dataSource;
        this.isLazy = lazy != null;
        var pool = lazy != null && lazy.equals(dataSource) ? lazy.getTargetDataSource() : dataSource;
        this.dependOnThread =
                !ConnectionLimiter.isPlainPool(pool instanceof PoolOfHandlers own ? own.getTargetDataSource() : pool);
        HoldInTransactions.listenTo(manager);
    }

    @Override
    public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
        var lease = isLazy ? null : ConnectionLease.ofThread();
        try {
            var status = lease == null ? begin() : lease.take(this::begin);
            try {
                return runAndCommit(work, status);
            } finally {
                if (lease != null) lease.giveBack();
            }
        } catch (Exception e) {
            // Spring's text omits the cause, and a parked message shows only the text.
            if (e instanceof CannotCreateTransactionException failed && !noConnection(e))
                throw new CannotCreateTransactionException(e.getMessage() + ": " + failed.getMostSpecificCause(), e);
            throw DatabaseOutage.asUnavailable(e, SpringTransactions::noConnection);
        }
    }

    private TransactionStatus begin() {
        return manager.getTransaction(new DefaultTransactionDefinition(
                mayJoin()
                        ? TransactionDefinition.PROPAGATION_REQUIRED
                        : TransactionDefinition.PROPAGATION_REQUIRES_NEW));
    }

    /** Spring would also join a committed transaction, in {@code afterCommit} or {@code afterCompletion}. */
    private static boolean mayJoin() {
        var current = SpringTransaction.ofThread();
        return current == null ? TransactionSynchronizationManager.isSynchronizationActive() : !current.isCommitting();
    }

    @Override
    public boolean canRollBack() {
        return isActive() && mayJoin() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /** Returns false: JPA or a synchronization may keep changes for the commit. */
    @Override
    public boolean goBackToSavepoints() {
        return false;
    }

    @Override
    public boolean isActive() {
        return TransactionSynchronizationManager.isActualTransactionActive();
    }

    @Override
    public boolean dependOnThread() {
        return dependOnThread;
    }

    @Override
    public boolean havePersistenceContext() {
        return SpringTransaction.needsFlush(manager);
    }

    @Override
    public int poolSize() {
        boolean connectsUnseen = !isLazy && SpringTransaction.HAS_JPA && PersistenceContext.connectsLate(manager);
        return connectsUnseen ? 0 : sizeOf(dataSource);
    }

    /** Tomcat's pool does not unwrap to itself. */
    private static int sizeOf(@Nullable DataSource pool) {
        if (pool instanceof DelegatingDataSource wrapper) return sizeOf(wrapper.getTargetDataSource());
        return pool == null ? 0 : ConnectionLimiter.sizeOf(pool);
    }

    @Override
    public @Nullable UsedKeys usedKeys() {
        var current = SpringTransaction.writing();
        return current != null ? current.owner().usedKeys() : null;
    }

    /** Without an SQLException the cause is in the application, such as a missing tenant, and waiting does not help. */
    private static boolean noConnection(Throwable cause) {
        return (cause instanceof CannotCreateTransactionException || cause instanceof CannotGetJdbcConnectionException)
                && ((NestedRuntimeException) cause).contains(SQLException.class);
    }

    private <R extends @Nullable Object> R runAndCommit(Work<R> work, TransactionStatus status) throws Exception {
        var begun = new BegunBySpring(status);
        var connection = TransactionConnection.begunByTidings(status);
        var current = SpringTransaction.ofThread();
        R result;
        try {
            result = work.run(begun);
            if (current != null && current.rollBackInnerOnes())
                throw new IllegalStateException("The work has begun a transaction with getTransaction(), which it has"
                        + " neither committed nor rolled back. Nothing was committed. Use a TransactionTemplate.");
        } catch (Exception | Error e) {
            begun.thread.end();
            rollBackBecauseOf(e, current, status);
            throw e;
        }
        try {
            manager.commit(status);
            return result;
        } catch (RuntimeException e) {
            if (e instanceof UnexpectedRollbackException)
                throw new UnexpectedRollbackException(e.getMessage() + "." + TransactionAdvice.ON_ROLLBACK_ONLY, e);
            var first = connection == null ? null : connection.failureOfHeld();
            if (first instanceof RuntimeException ofWrite) throw ofWrite;
            if (first != null && DatabaseOutage.asUnconfirmed(first) instanceof UnconfirmedException unknown)
                throw unknown;
            throw current != null && current.isCommitting() ? DatabaseOutage.asUnconfirmed(e) : e;
        } finally {
            begun.thread.end();
        }
    }

    /** Rolls back. Its own failure is secondary: after a lost connection the rollback fails too. */
    private void rollBackBecauseOf(Throwable failure, @Nullable SpringTransaction current, TransactionStatus status) {
        try {
            try {
                if (current != null) current.rollBackInnerOnes();
            } finally {
                manager.rollback(status);
            }
        } catch (RuntimeException | Error e) {
            if (!e.equals(failure)) failure.addSuppressed(e); // the JVM may throw the same OutOfMemoryError twice
        }
    }

    private final class BegunBySpring implements Begun {

        private final TransactionStatus status;
        private final Supplier<Connection> connection;
        private final WorkThread thread = new WorkThread();

        BegunBySpring(TransactionStatus status) {
            this.status = status;
            this.connection = TransactionConnection.of(status, dataSource);
        }

        @Override
        public Connection get() {
            thread.requireUnderWay();
            return connection.get();
        }

        /** With two databases, the innermost transaction may belong to the other one. */
        @Override
        public @Nullable PendingBatch heldMessages(Function<Supplier<Connection>, PendingBatch> begin) {
            var current = SpringTransaction.writing();
            return current != null && current.isJoinedBy(status) ? current.messages(dataSource, begin) : null;
        }

        @Override
        public void beforeCommit(Runnable action) {
            if (SpringTransaction.needsFlush(manager)) status.flush();
            action.run();
        }
    }
}
