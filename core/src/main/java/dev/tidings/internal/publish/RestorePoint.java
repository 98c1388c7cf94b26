package dev.tidings.internal.publish;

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

    @Override
    public void close() {
        isPending = false;
    }
}
