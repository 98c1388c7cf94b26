package dev.tidings.spring;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.spi.PendingBatch;
import java.util.IdentityHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The pending messages of one Spring transaction, from the {@code Publisher} bean, handlers and
 * {@code Tidings.inTransaction}. They leave just before the commit, after the persistence context is flushed.
 */
final class PendingUntilCommit implements TransactionSynchronization {

    /** Marks the commit of a read-only transaction, which has no instance of this class. */
    private static final TransactionSynchronization READ_IS_OVER = new TransactionSynchronization() {};

    private final TransactionExecution transaction;
    private final Function<TransactionExecution, PendingBatch> holding;
    private final Flushing flushing;
    private final IdentityHashMap<Object, Integer> sizesAtSavepoints = new IdentityHashMap<>();
    private @Nullable PendingBatch messages;
    private @Nullable UsedKeys keys;
    private boolean leavesLast;
    private boolean released;
    private boolean over;

    /** @param holding creates the batch at the bean's first publish, if there is none yet */
    PendingUntilCommit(
            TransactionExecution transaction, Function<TransactionExecution, PendingBatch> holding, Flushing flushing) {
        this.transaction = transaction;
        this.holding = holding;
        this.flushing = flushing;
    }

    /** Returns null without a transaction, in a read-only one, and once the commit has begun. */
    static @Nullable PendingBatch ofThread() {
        var held = registered();
        return held == null || held.over ? null : held.messages(() -> held.holding.apply(held.transaction));
    }

    /**
     * Returns the keys of personal data for a read, or null where {@link #ofThread} does. Creates no batch, because the
     * transaction may belong to another database.
     */
    static @Nullable UsedKeys keysOfThread() {
        var held = registered();
        if (held == null || held.over) return null;
        if (held.messages instanceof UsedKeys.Holder batch) return batch.usedKeys();
        if (held.keys == null) held.keys = new UsedKeys();
        return held.keys;
    }

    /**
     * Returns the batch of this transaction, or null if the thread has none for it. With two databases, the
     * innermost transaction may belong to the other one. The messages would then commit or roll back with it.
     */
    static @Nullable PendingBatch forWork(TransactionExecution transaction, Supplier<PendingBatch> begin) {
        var held = registered();
        if (held == null || held.over || !TransactionConnection.isShared(held.transaction, transaction)) return null;
        return held.messages(begin);
    }

    /**
     * Releases the batch after the synchronizations that the work registered, because they may change entities that
     * must be flushed first.
     */
    static void leaveLast() {
        var held = registered();
        if (held == null || held.messages == null || held.messages.isEmpty()) return;
        held.leavesLast = true;
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                held.release();
            }
        });
    }

    /**
     * Returns whether work may join this thread's transaction. Spring would also let it join a committed one, in
     * {@code afterCommit} or, without synchronization, in {@code afterCompletion}.
     */
    static boolean isJoinable() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) return false;
        var held = registered();
        return held == null
                ? !TransactionSynchronizationManager.getSynchronizations().contains(READ_IS_OVER)
                : !held.over;
    }

    /** Records that all callbacks before the commit have returned. */
    static void commits() {
        var held = registered();
        if (held != null) held.over = true;
        else if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isCurrentTransactionReadOnly())
            TransactionSynchronizationManager.registerSynchronization(READ_IS_OVER);
    }

    /** Returns whether the commit has begun, so that the database may have committed. */
    boolean isCommitting() {
        return over;
    }

    /** Returns the instance for the transaction of this thread, or null. */
    static @Nullable PendingUntilCommit registered() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) return null;
        for (var synchronization : TransactionSynchronizationManager.getSynchronizations())
            if (synchronization instanceof PendingUntilCommit held) return held;
        return null;
    }

    /** Returns the batch. If another callback creates it after the release, its messages leave at once. */
    private PendingBatch messages(Supplier<PendingBatch> begin) {
        if (messages == null) {
            messages = begin.get();
            if (keys != null && messages instanceof UsedKeys.Holder batch)
                requireNonNull(batch.usedKeys()).continueFrom(keys);
            if (released) messages.release(this::writeChanges);
        }
        return messages;
    }

    private void writeChanges() {
        flushing.of(transaction);
    }

    /** Releases the batch. A failure rolls back and reaches the caller. */
    @Override
    public void beforeCommit(boolean readOnly) {
        if (!leavesLast) release();
    }

    private void release() {
        released = true;
        if (messages != null) messages.release(this::writeChanges);
    }

    /** Called when a {@code NESTED} part begins, which may roll back alone. */
    @Override
    public void savepoint(Object savepoint) {
        sizesAtSavepoints.put(savepoint, messages == null ? 0 : messages.size());
    }

    @Override
    public void savepointRollback(Object savepoint) {
        var size = sizesAtSavepoints.get(savepoint);
        if (messages != null && size != null) messages.removeAfter(size);
    }

    @Override
    public void afterCommit() {
        if (messages != null) messages.committed();
    }
}
