package dev.tidings.internal.transaction;

import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/**
 * A point to which Tidings can take a transaction back, with its rows and messages. The savepoint is set only before the
 * next statement, so work without SQL holds no connection. It belongs to the thread of the transaction.
 */
public final class RestorePoint implements AutoCloseable {
    private final OwnedTransaction owner;
    private final long mark = RollbackWatch.nextMark();
    private final Thread thread = Thread.currentThread();

    private @Nullable Savepoint savepoint;
    private boolean isPending = true;
    private boolean hasChanges;

    RestorePoint(OwnedTransaction owner) {
        this.owner = owner;
    }

    /** Sets the savepoint, unless it is set. The thread that aborts a handler sets none. */
    public void set() {
        if (!isPending || !Thread.currentThread().equals(thread)) return;
        isPending = false;
        try {
            savepoint = owner.watch().unwatched(() -> owner.connection().setSavepoint());
        } catch (SQLException e) {
            throw LastWrites.failure("cannot set a savepoint", e);
        } finally {
            isPending = savepoint == null;
        }
    }

    /** @param sql null if it is unknown. {@code SET TRANSACTION} must come before each savepoint */
    void beforeStatement(@Nullable String sql) {
        if (sql != null && TransactionCommands.begins(sql, "set transaction")) return;
        hasChanges |= sql != null && !TransactionCommands.begins(sql, "select");
        set();
    }

    void published() {
        hasChanges = true;
    }

    /** Returns whether anything but queries has run since this point. */
    public boolean hasChanges() {
        return hasChanges;
    }

    /** Leaves the rows alone from now on: this point sets no savepoint, and forgets one that it has set. */
    public void withoutSavepoint() {
        savepoint = null;
        isPending = false;
    }

    /** Undoes all work since this point, which stays valid. The caller resets the state of its framework. */
    public void restore() throws SQLException {
        var target = savepoint;
        if (target != null)
            owner.watch().unwatched(() -> {
                owner.connection().rollback(target);
                return true;
            });
        owner.dropSince(mark);
        owner.watch().startOver();
    }

    /** Each open savepoint holds a lock, and a batch or a loop can have thousands. */
    @Override
    public void close() throws SQLException {
        owner.restorePoints().remove(this);
        var target = savepoint;
        withoutSavepoint();
        if (target != null && !PostgresDriver.hasFailed(owner.connection()))
            owner.connection().releaseSavepoint(target);
    }
}
