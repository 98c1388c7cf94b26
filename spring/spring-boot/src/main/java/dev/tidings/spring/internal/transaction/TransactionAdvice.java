package dev.tidings.spring.internal.transaction;

import javax.sql.DataSource;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The remedies for a publish without a usable transaction. Each also says why it may seem to be applied already. */
final class TransactionAdvice {

    /** {@code REQUIRES_NEW} is no remedy: the inner work would commit again each time that the outer one is repeated. */
    static final String ON_BATCH =
            "In a step of Spring Batch, pass the transaction manager of that DataSource to .transactionManager(…).";

    static final String ON_ROLLBACK_ONLY =
            " If you catch the exception of a @Transactional method, list the exception in"
                    + " noRollbackFor of that method, and throw it before the method writes. Without JPA, you can give the method"
                    + " propagation = NESTED instead, which undoes its writes.";

    private static final String ON_LISTENER = " A @TransactionalEventListener needs propagation = REQUIRES_NEW.";

    private static final String IGNORED =
            " If it is already: Spring ignores the annotation if the method is private, if its own class calls it,"
                    + " or if its object is no bean.";

    private TransactionAdvice() {}

    /**
     * Returns the remedy for this thread, which has no transaction that can write.
     *
     * @param mayBeDirect whether {@code Tidings.publisher()} offers the call
     */
    static String forThread(boolean mayBeDirect) {
        var current = SpringTransaction.ofThread();
        boolean isActive = TransactionSynchronizationManager.isActualTransactionActive();
        if (current == null && isActive && TransactionSynchronizationManager.isSynchronizationActive() && !isAfterEnd())
            return "Its transaction has a manager that is no bean. Use the bean of the DataSource of Tidings. "
                    + ON_BATCH + ON_LISTENER;
        var direct = mayBeDirect
                ? " Tidings.immediatePublisher() needs no transaction, but skips the outbox, so it fits only if the method"
                        + " writes nothing."
                : "";
        // After the end of a transaction, a method with the default propagation still joins it.
        if (current == null ? isActive || hasEndedTransaction() : current.isCommitting())
            return LateMessages.ADVICE + ", with all its writes." + IGNORED + direct;
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly())
            return "Make the method @Transactional without readOnly. If it is already, it has joined the read-only"
                    + " transaction of a caller: remove readOnly there." + direct;
        return "Make the method @Transactional." + IGNORED
                + " It does not apply in a constructor or in @PostConstruct: use an ApplicationRunner."
                + " It does not reach another thread, as with @Async or a parallel stream."
                + ON_LISTENER + direct;
    }

    /** A method that joins an ended transaction looks like the transaction of an unknown manager. */
    private static boolean isAfterEnd() {
        return TransactionSynchronizationManager.getResourceMap().keySet().stream()
                .anyMatch(key ->
                        key instanceof DataSource database && TransactionConnection.lateMessagesOf(database) != null);
    }

    /** The end of a method that has joined an ended transaction clears Spring's flag, but not the resources. */
    private static boolean hasEndedTransaction() {
        return !TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getResourceMap().values().stream()
                        .anyMatch(each ->
                                each instanceof ResourceHolderSupport holder && holder.isSynchronizedWithTransaction());
    }
}
