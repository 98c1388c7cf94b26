package dev.tidings.spring.internal.transaction;

import dev.tidings.Transaction;
import dev.tidings.internal.consumer.failure.FailureClassifier;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.RestorePoint;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One run of an {@linkplain AspectWatch aspect} within a handler. If the aspect proceeds again after a failure, the failed
 * call is undone first. It belongs to the thread of the handler.
 */
public final class AdvisedCall implements AutoCloseable {
    private final OwnedTransaction owner;
    private final Method method;
    private final boolean isHandler;
    private final @Nullable SpringTransaction spring;

    private List<TransactionSynchronization> callbacks = List.of();
    private @Nullable RestorePoint start;
    private @Nullable Throwable failure;
    private boolean wasCalled;
    private boolean canUndo;

    /** @param isHandler false for a method that the handler calls */
    AdvisedCall(OwnedTransaction owner, Method method, boolean isHandler) {
        this.method = method;
        this.isHandler = isHandler;
        this.owner = owner;
        this.spring = owner.framework() instanceof SpringTransaction transaction ? transaction : null;
    }

    /** Returns null if a wrapper hides a transaction that is not Spring's. */
    public static @Nullable OwnedTransaction ownerOf(Transaction tx) {
        var owner = OwnedTransaction.behind(tx);
        var current = owner == null ? SpringTransaction.writing() : null;
        return current != null ? current.owner() : owner;
    }

    /** Lets a message count as handled despite a failure, and tells the operator. Returns false if that would lose work. */
    public static boolean tolerate(Throwable failure, int messages, @Nullable OwnedTransaction owner) {
        if (messages > 1) return false; // the method may not have come to the other messages
        if (failure instanceof InterruptedException || FailureClassifier.isOwnOutage(failure)) return false;
        if (owner == null) return true;
        if (owner.failures().isOfPublish(failure)) return false;
        owner.failures().handlerFailed(failure);
        return true;
    }

    @Nullable
    Object proceed(MethodInvocation invocation) throws Throwable {
        try {
            wasCalled = true;
            if (spring == null || spring.equals(SpringTransaction.ofThread())) { // an inner transaction undoes itself
                if (start != null && failure != null) undo(start, failure);
                else begin();
            }
            failure = null;
            return invocation.proceed();
        } catch (Throwable e) {
            failure = e;
            throw e;
        }
    }

    /** An undo would detach the caller's entities, and drop the statements that its SQL library holds back. */
    private void begin() throws SQLException {
        close();
        if (spring != null) callbacks = TransactionSynchronizationManager.getSynchronizations();
        canUndo = spring == null || (!spring.holdsEntities() && (isHandler || callbacks.size() == 1));
        var point = owner.restorePoint();
        start = point;
        if (!canUndo) point.withoutSavepoint();
        else if (spring != null && spring.hasEntities() && !spring.isLazy()) point.set();
    }

    /** Throws the failure again instead of a repetition that could not commit, and might have effects elsewhere. */
    private void undo(RestorePoint point, Throwable failed) throws Throwable {
        if (!canUndo && !point.hasChanges() && !owner.framework().hasUnflushedChanges()) return;
        if (!canUndo && !isHandler) {
            owner.refuseCommit("An aspect would repeat " + name() + ", but its failed call cannot be undone beside the"
                    + " handler's entities. The subscription repeats the whole handler instead.");
            throw failed;
        }
        boolean isUndone = false;
        try {
            if (spring == null) point.restore();
            isUndone = spring == null || (canUndo && spring.restore(point, callbacks));
        } finally {
            if (!isUndone)
                owner.refuseCommit("An aspect has repeated " + name() + ", but the failed call cannot be undone."
                        + " Remove the aspect, and use the retries of the subscription.");
        }
    }

    /** Reports that the handler's aspect has returned without an exception. */
    void returned(int messages) throws Exception {
        var swallowed = failure;
        if (swallowed == null && !wasCalled)
            owner.failures()
                    .handlerFailed(
                            new IllegalStateException("An aspect has not called " + name() + " in its transaction."));
        if (swallowed == null || tolerate(swallowed, messages, owner)) return;
        if (swallowed instanceof Error error) throw error;
        throw swallowed instanceof Exception exception ? exception : new IllegalStateException(swallowed);
    }

    private String name() {
        return method.getDeclaringClass().getName() + "." + method.getName();
    }

    @Override
    public void close() throws SQLException {
        if (start != null) start.close();
    }
}
