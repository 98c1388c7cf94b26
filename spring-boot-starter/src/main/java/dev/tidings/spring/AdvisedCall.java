package dev.tidings.spring;

import dev.tidings.Transaction;
import dev.tidings.internal.consumer.failure.FailureClassifier;
import dev.tidings.internal.publish.OwnedTransaction;
import dev.tidings.internal.publish.RestorePoint;
import java.sql.SQLException;
import java.util.List;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One attempt of a handler with {@link MethodAspects}. If an aspect calls the method again after a failure, the failed
 * call is undone first. It belongs to the thread of the handler.
 */
final class AdvisedCall implements AutoCloseable {
    private final OwnedTransaction owner;
    private final @Nullable SpringTransaction spring;

    private List<TransactionSynchronization> callbacks = List.of();
    private @Nullable RestorePoint start;
    private @Nullable Throwable failure;

    AdvisedCall(OwnedTransaction owner) {
        this.owner = owner;
        this.spring = owner.framework() instanceof SpringTransaction transaction ? transaction : null;
    }

    /** Returns null if a wrapper hides a transaction that is not Spring's. */
    static @Nullable OwnedTransaction ownerOf(Transaction tx) {
        var owner = OwnedTransaction.behind(tx);
        var current = owner == null ? SpringTransaction.writing() : null;
        return current != null ? current.get() : owner;
    }

    /** Lets a message count as handled despite a failure, and tells the operator. Returns false if that would lose work. */
    static boolean tolerate(Throwable failure, int messages, @Nullable OwnedTransaction owner) {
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
            if (start != null && failure != null) undo(start);
            else begin();
            failure = null;
            return invocation.proceed();
        } catch (Throwable e) {
            failure = e;
            throw e;
        }
    }

    private void begin() {
        if (spring != null) {
            if (spring.hasUnflushedChanges()) spring.writeChanges();
            callbacks = TransactionSynchronizationManager.getSynchronizations();
        }
        var point = owner.restorePoint();
        start = point;
        if (spring != null && spring.hasEntities() && !spring.isLazy()) point.set();
    }

    private void undo(RestorePoint point) throws SQLException {
        boolean isUndone = false;
        try {
            if (spring == null) point.restore();
            isUndone = spring == null || spring.restore(point, callbacks);
        } finally {
            if (!isUndone)
                owner.refuseCommit("An aspect has repeated the handler, but the failed call cannot be undone."
                        + " Remove the aspect, and use the retries of the subscription.");
        }
    }

    /** Reports that the aspects have returned without an exception. */
    void returned(String method, int messages) throws Exception {
        var swallowed = failure;
        if (swallowed == null && start == null)
            owner.failures()
                    .handlerFailed(
                            new IllegalStateException("An aspect has not called " + method + " in its transaction."));
        if (swallowed == null || tolerate(swallowed, messages, owner)) return;
        if (swallowed instanceof Error error) throw error;
        throw swallowed instanceof Exception exception ? exception : new IllegalStateException(swallowed);
    }

    @Override
    public void close() {
        if (start != null) start.close();
    }
}
