package dev.tidings.spring.test;

import dev.tidings.spring.internal.transaction.SpringTransaction;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transaction that a slice or {@code @Transactional} keeps open around a test, and rolls back after it. */
final class OpenTransaction {

    private OpenTransaction() {}

    /** A handler would commit rows that the test expects to roll back, and could wait for ever for the test's locks. */
    static void refuse(String call) {
        if (TransactionSynchronizationManager.isActualTransactionActive())
            throw new IllegalStateException(
                    call + " cannot run inside a transaction: handlers run in their own, so they"
                            + " do not see this one's rows and messages, and their rows are not rolled back. Add"
                            + " @Transactional(propagation = Propagation.NOT_SUPPORTED) to the test, and delete its rows"
                            + " yourself.");
    }

    /** Returns the ids of the messages that a commit would publish. Without a store, they leave now. */
    static List<String> messageIds(@Nullable TestTables tables) {
        if (!TransactionSynchronizationManager.isActualTransactionActive() || isRollbackOnly()) return List.of();
        // The starter holds the messages in memory until this call. Callbacks of the application must not run.
        for (var callback : TransactionSynchronizationManager.getSynchronizations())
            if (callback instanceof SpringTransaction current) current.owner().store(current::writeChanges);
        return tables == null ? List.of() : tables.inOutboxOfTransaction();
    }

    private static boolean isRollbackOnly() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(resource -> resource instanceof ResourceHolderSupport holder && holder.isRollbackOnly());
    }
}
