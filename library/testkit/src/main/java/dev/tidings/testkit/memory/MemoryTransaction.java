package dev.tidings.testkit.memory;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The uncommitted changes of a connection. Guarded by its database. */
final class MemoryTransaction {

    private static final long READS_ONLY = 0;

    private final MemoryDatabase database;
    private final List<Change> changes = new ArrayList<>();
    private final Deque<Deferred> deferred = new ArrayDeque<>();
    private long id = READS_ONLY;
    private @Nullable MemoryTransaction waitsFor;

    MemoryTransaction(MemoryDatabase database) {
        this.database = database;
    }

    interface Change {

        /** Makes the change visible to others. */
        void commit();

        default void rollBack() {}
    }

    /** Takes a transaction id before the rows get their ids. From both, a reader knows which rows may still appear. */
    void beginWriting() {
        if (id == READS_ONLY) id = database.begun();
    }

    void add(Change change) {
        changes.add(change);
    }

    void add(Runnable atCommit, Runnable atRollback) {
        add(new Change() {
            @Override
            public void commit() {
                atCommit.run();
            }

            @Override
            public void rollBack() {
                atRollback.run();
            }
        });
    }

    /** A step that runs before the commit, as a deferred trigger does. It may wait for other transactions. */
    interface Deferred {
        void run() throws SQLException;
    }

    void defer(Deferred step) {
        deferred.add(step);
        add(() -> {}, () -> deferred.remove(step));
    }

    /** Runs the deferred steps, and commits. If one fails, it rolls back. */
    void prepareAndCommit() throws SQLException {
        try {
            while (!deferred.isEmpty()) deferred.removeFirst().run();
        } catch (SQLException e) {
            rollBack();
            throw e;
        }
        commit();
    }

    /** Returns the number of changes so far, for {@link #rollBackTo}. */
    int written() {
        return changes.size();
    }

    void rollBackTo(int written) {
        while (changes.size() > written) changes.removeLast().rollBack();
        database.somethingEnded();
    }

    void commit() {
        changes.forEach(Change::commit);
        end();
    }

    void rollBack() {
        rollBackTo(0);
        end();
    }

    private void end() {
        changes.clear();
        if (id != READS_ONLY) database.ended(id);
        id = READS_ONLY;
    }

    /** Waits until any transaction ends or rolls back to a savepoint. */
    void waitFor(MemoryTransaction other) throws SQLException {
        for (var next = other; next != null; next = next.waitsFor)
            if (next == this) throw new SQLTransactionRollbackException("deadlock", "40P01");
        waitsFor = other;
        try {
            database.awaitAnEnd();
        } finally {
            waitsFor = null;
        }
    }
}
