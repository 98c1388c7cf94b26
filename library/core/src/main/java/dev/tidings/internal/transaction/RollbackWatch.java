package dev.tidings.internal.transaction;

import dev.tidings.spi.DatabaseOutage.Query;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how far a transaction has rolled back, and tells its owner (ADR 39). Not thread-safe.
 *
 * <p>Before anything that may set a savepoint, it writes a rising number, the mark, into a setting of the transaction.
 * A rollback restores the setting. The mark that is left tells which messages came too late to survive. An ordinary
 * transaction writes no mark.
 *
 * <p>{@code RESET ALL} removes the mark too, and that looks like a rollback of everything. So each mark comes with a
 * shared advisory lock, which only a rollback or the end of the transaction releases.
 */
final class RollbackWatch {
    /** Columns are evaluated from left to right, so this reads the old mark before it writes the new one. */
    private static final String EXCHANGE_MARK = """
        select nullif(current_setting('tidings.mark', true), '')::bigint,
               pg_xact_status(?::text::xid8) = 'committed',
               pg_current_xact_id()::text,
               case when ? and coalesce(current_setting('tidings.mark', true), '') = '' then
                   exists(select from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()
                             and classid = %1$d and objid = 0 and objsubid = 2) end,
               set_config('tidings.mark', ?, true),
               pg_advisory_xact_lock_shared(%1$d, 0)""".formatted("tidings.mark".hashCode() >>> 1);

    /** Shared, because two owners can work in one transaction of the database. */
    private static final AtomicLong MARKS = new AtomicLong();

    private final OwnedTransaction owner;
    private final Savepoints seen;
    private final Set<TrackedObject> openBatches = new HashSet<>();

    private @Nullable Connection exposed; // set once the application can reach the driver unseen
    private @Nullable String transactionId;
    private long lastMark;
    private boolean expectsRollback;
    private boolean isBusy; // several tracked connections can wrap each other, and only the outermost reports

    private record Found(long mark, boolean hasCommitted, boolean hasRolledBack, boolean wasReset) {}

    RollbackWatch(OwnedTransaction owner) {
        this.owner = owner;
        this.seen = new Savepoints(owner);
    }

    static long nextMark() {
        return MARKS.incrementAndGet();
    }

    /** Returns the position of a write. A rollback undoes the write if it leaves a mark up to this position. */
    long position() {
        long position = MARKS.get();
        checkExposed();
        return position;
    }

    /** From now on, each write and the commit ask the database. */
    void expose(Connection connection) {
        if (isBusy || exposed != null || !PostgresDriver.isPostgres(connection)) return;
        exposed = connection;
        startOver();
    }

    void setOpenBatch(TrackedObject statement, boolean isOpen) {
        if (isOpen) openBatches.add(statement);
        else openBatches.remove(statement);
    }

    boolean hasOpenBatch() {
        return !openBatches.isEmpty();
    }

    boolean isExposed() {
        return exposed != null;
    }

    boolean isBusy() {
        return isBusy;
    }

    /** Forgets the last mark after a rollback that the owner knows already. */
    void startOver() {
        lastMark = 0;
        transactionId = null;
        expectsRollback = false;
        catchUp();
    }

    /** Reports the rollbacks that have happened unseen. */
    void catchUp() {
        if (owner.dependsOnRows()) checkExposed();
    }

    private void checkExposed() {
        var connection = exposed;
        if (connection == null || isBusy || PostgresDriver.isCopying(connection)) return;
        try {
            report(exchangeMark(connection), true);
        } catch (SQLException e) {
            throw LastWrites.failure("cannot check the transaction for rollbacks", e);
        }
    }

    Savepoint setSavepoint(Connection connection, @Nullable String name, Query<Savepoint> set) throws SQLException {
        boolean isOwn = OwnedTransaction.OWN_SAVEPOINT.equals(name);
        if (!isOwn) owner.beforeSavepoint();
        boolean isMarked = !isOwn && PostgresDriver.isPostgres(connection);
        if (isMarked && owner.dependsOnRows()) mark(connection);
        var savepoint = unwatched(set);
        if (!isMarked) seen.add(savepoint, name);
        return savepoint;
    }

    void rollBack(Connection connection, Savepoint savepoint) throws SQLException {
        unwatched(() -> {
            connection.rollback(savepoint);
            return true;
        });
        if (seen.has(savepoint) || !PostgresDriver.isPostgres(connection)) {
            seen.rolledBackTo(savepoint);
            startOver();
        } else if (owner.dependsOnRows()) {
            transactionId = null;
            expectsRollback = true;
            report(exchangeMark(connection), false);
        }
    }

    void released(Savepoint savepoint) {
        seen.released(savepoint);
    }

    <R extends @Nullable Object> R execute(Connection connection, TransactionCommands commands, Query<R> execution)
            throws SQLException {
        if (commands.beginWith("savepoint")) owner.beforeSavepoint();
        if (commands.keywords().contains("commit")) owner.commitsEarly();
        if (commands.beginWith("commit")) owner.store(owner.framework()::writeChanges);
        if (!PostgresDriver.isPostgres(connection)) {
            R result = unwatched(execution);
            seen.ran(commands.sql());
            return result;
        }
        if (commands.keywords().isEmpty() || !owner.dependsOnRows()) return unwatched(execution);
        mark(connection);
        R result;
        try {
            result = unwatched(execution);
        } catch (SQLException e) {
            try {
                check(connection, commands); // a part of the text may have run
            } catch (SQLException next) {
                e.addSuppressed(next);
            }
            throw e;
        }
        check(connection, commands);
        return result;
    }

    private void mark(Connection connection) throws SQLException {
        if (exposed == null) transactionId = null;
        var found = exchangeMark(connection);
        if (exposed != null) report(found, true);
    }

    private void check(Connection connection, TransactionCommands commands) throws SQLException {
        if (!commands.mayRollBack() && !commands.keywords().contains("commit")) {
            if (commands.mayReset()) exchangeMark(connection); // nothing is rolled back, so a new mark is enough
            return;
        }
        var found = exchangeMark(connection);
        if (found != null && found.hasCommitted() && commands.mayRollBack() && !owner.isEmpty())
            owner.refuseCommit(
                    "One SQL text has rolled back and committed, so Tidings cannot tell which messages belong"
                            + " to the committed rows. Leave the COMMIT out.");
        report(found, false);
    }

    private void report(@Nullable Found found, boolean wasUnseen) {
        if (found == null) return;
        if (found.hasCommitted()) owner.committedEarly();
        else if (found.hasRolledBack() && !found.wasReset()) owner.rolledBackTo(found.mark(), wasUnseen);
        else if (found.wasReset() && !owner.isEmpty())
            owner.refuseCommit(
                    "RESET ALL has removed the setting tidings.mark, so Tidings cannot tell whether a rollback has"
                            + " undone the rows of a message. Reset only your own settings.");
    }

    /** Returns null after a failed statement. Only a rollback can follow then. */
    private @Nullable Found exchangeMark(Connection connection) throws SQLException {
        long next = nextMark();
        isBusy = true;
        try (var statement = connection.prepareStatement(EXCHANGE_MARK)) {
            statement.setString(1, transactionId);
            statement.setBoolean(2, lastMark > 0);
            statement.setString(3, Long.toString(next));
            try (var row = statement.executeQuery()) {
                row.next();
                long mark = row.getLong(1);
                var found = new Found(mark, row.getBoolean(2), expectsRollback || mark < lastMark, row.getBoolean(4));
                transactionId = row.getString(3);
                lastMark = next;
                expectsRollback = false;
                return found;
            }
        } catch (SQLException e) {
            if (!PostgresDriver.isAfterFailure(e)) throw e;
            expectsRollback = true;
            return null;
        } finally {
            isBusy = false;
        }
    }

    /** Runs a call without the reports of the tracked connections that it passes. */
    <R extends @Nullable Object> R unwatched(Query<R> call) throws SQLException {
        isBusy = true;
        try {
            return call.run();
        } finally {
            isBusy = false;
        }
    }
}
