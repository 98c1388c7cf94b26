package dev.tidings.internal.transaction;

import dev.tidings.StoreException;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A connection that can hold Tidings' own writes back, and send them with the commit in one round trip (ADR 30). It
 * sends them earlier if anybody else prepares a statement.
 */
public interface LastWrites {

    /** Sets whether the store may hold writes back. */
    void setHolding(boolean isHolding);

    /** The connection of a framework's transaction. The store may put a connection that holds writes below it. */
    interface Host extends LastWrites {

        boolean isHolding();

        /** Returns the connection that gets all calls: the pool's, or the store's around it. */
        Connection target();

        /** Returns the target without the wrappers that are known to pass a commit on. */
        Connection innerTarget();

        /** Sends all calls through this connection, up to the next commit or rollback. */
        void forwardTo(Connection holder);

        /** Returns whether only a consumer of Tidings learns the result of the commit. */
        boolean isUnobserved();

        /** Returns whether writes may share the long timeout and the unknown result of a commit. */
        boolean mayJoinSlowCommit();
    }

    /** Returns null unless the store or a {@link Host} commits this transaction. */
    static @Nullable LastWrites of(Connection transaction) {
        var inner = transaction instanceof WorkConnection work ? work.target() : transaction;
        return inner instanceof LastWrites last ? last : null;
    }

    /**
     * Runs a write that the store may hold back. A held write reports success. If it fails later, the transaction
     * cannot commit; if the inbox knows its message, the failure is a {@link DuplicateException}.
     *
     * @param transaction any connection; most write at once
     */
    static <R extends @Nullable Object> R held(Connection transaction, DatabaseOutage.Query<R> write)
            throws SQLException {
        var last = of(transaction);
        if (last == null) return write.run();
        last.setHolding(true);
        try {
            return write.run();
        } finally {
            last.setHolding(false);
        }
    }

    /** Blames the caller for a value that the database cannot hold. After any other failure, a retry may help. */
    static RuntimeException failure(String what, SQLException e) {
        if (DatabaseOutage.isUnstorable(e)) return new IllegalArgumentException(what + ": " + e.getMessage(), e);
        return DatabaseOutage.unavailableOr(e, () -> new StoreException(what, e));
    }

    /** The inbox has refused a held key, because another copy of the message took effect. Nothing is committed. */
    final class DuplicateException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public DuplicateException() {
            super("another copy took effect meanwhile", null, false, false);
        }
    }
}
