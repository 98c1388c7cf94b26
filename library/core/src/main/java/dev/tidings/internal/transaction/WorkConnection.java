package dev.tidings.internal.transaction;

import dev.tidings.spi.WorkThread;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.concurrent.Executor;

/**
 * The connection that the work of a transaction gets. It refuses to end the transaction and to change how it runs.
 *
 * <p>It unwraps to the driver's connection, for COPY and the like. A commit there, or by SQL, is not prevented.
 */
final class WorkConnection extends TrackedConnection {

    /** The SQL state of an invalid transaction termination: not an outage, so no retry. */
    private static final String INVALID_TERMINATION = "2D000";

    private final Connection connection;
    private final WorkThread work;
    private final OwnedTransaction owner;

    WorkConnection(OwnedTransaction owner, WorkThread work) {
        this.connection = owner.connection();
        this.owner = owner;
        this.work = work;
    }

    @Override
    protected OwnedTransaction owner() {
        return owner;
    }

    @Override
    protected Connection target() {
        work.requireUnderWay();
        return connection;
    }

    private SQLException refused(String call, String instead) {
        work.requireUnderWay();
        return new SQLNonTransientException(
                call + " is refused: this connection belongs to a transaction that Tidings ends. " + instead,
                INVALID_TERMINATION);
    }

    @Override
    public void commit() throws SQLException {
        throw refused("commit()", "It commits when the work returns; leave the call out.");
    }

    @Override
    public void rollback() throws SQLException {
        var refused = refused("rollback()", "It rolls back when the work throws: throw an exception instead.");
        owner.refuseCommit(OwnedTransaction.ROLLED_BACK);
        throw refused;
    }

    @Override
    public void close() throws SQLException {
        throw refused(
                "close()", "It goes back to its pool after the work; leave the call out, or the try (…) around it.");
    }

    @Override
    public void abort(Executor executor) throws SQLException {
        throw refused("abort()", "To give up, throw an exception from the work.");
    }

    /** Refuses to switch auto-commit on, because that would commit. */
    @Override
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        if (autoCommit) throw refused("setAutoCommit(true)", "It would commit; leave the call out.");
        work.requireUnderWay();
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        if (readOnly) throw refused("setReadOnly(true)", "The inbox and the outbox are written in this transaction.");
        work.requireUnderWay();
    }

    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        throw refused("setTransactionIsolation()", "Its isolation is set when it begins.");
    }

    @Override
    public boolean isClosed() throws SQLException {
        return work.hasEnded() || connection.isClosed();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(this) ? type.cast(this) : super.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(this) || target().isWrapperFor(type);
    }
}
