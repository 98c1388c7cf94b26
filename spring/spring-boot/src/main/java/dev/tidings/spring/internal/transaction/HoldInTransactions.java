package dev.tidings.spring.internal.transaction;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Gives each transaction its owner when it begins, because Spring ignores a registration during the commit. */
public final class HoldInTransactions implements BeanPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        listenTo(bean);
        if (SpringTransaction.HAS_JPA) PersistenceContext.trackConnectionsOf(bean);
        return bean;
    }

    static void listenTo(Object bean) {
        if (bean instanceof ConfigurableTransactionManager manager
                && manager.getTransactionExecutionListeners().stream().noneMatch(Listener.class::isInstance))
            manager.addListener(new Listener(manager));
    }

    private record Listener(TransactionManager manager) implements TransactionExecutionListener {

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null
                    && transaction.isNewTransaction()
                    && TransactionSynchronizationManager.isSynchronizationActive()
                    && transaction instanceof TransactionStatus status)
                TransactionSynchronizationManager.registerSynchronization(new SpringTransaction(manager, status));
        }

        /** Comes after all callbacks of the application, and also for a savepoint. */
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            var current = SpringTransaction.of(transaction);
            if (current != null) current.commits();
        }

        @Override
        public void beforeRollback(TransactionExecution transaction) {
            var current = SpringTransaction.of(transaction);
            if (current != null) current.owner().ended();
        }

        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            SpringTransaction.afterCallbacks(manager, transaction, failure == null);
        }

        @Override
        public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
            SpringTransaction.afterCallbacks(manager, transaction, false);
        }
    }
}
