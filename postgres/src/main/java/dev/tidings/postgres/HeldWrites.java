package dev.tidings.postgres;

import dev.tidings.internal.publish.LastWrites;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * The writes that a transaction holds back, to send them together. After an error, the server skips the rest, and the
 * commit too. So a write must raise an error wherever it would otherwise report a failure. Not thread-safe.
 */
final class HeldWrites {

    static final String FAILED = "Tidings cannot write to its tables in this transaction";

    /** Each sequence of statements is prepared on its own. Longer ones are rarely the same twice. */
    private static final int MOST_JOINED = 6;

    private final Connection connection;
    private final BaseConnection session;
    private final List<Write> writes = new ArrayList<>();
    private boolean hasFailed;

    /**
     * @param connection of the pool
     * @param session the driver's connection behind it
     */
    HeldWrites(Connection connection, BaseConnection session) {
        this.connection = connection;
        this.session = session;
    }

    /** Binds the parameters of one statement among others. */
    interface Binding {
        /** Returns the index of the last parameter. */
        int bind(PreparedStatement statement, int before) throws SQLException;
    }

    /** @param failure says what a failure of this statement means, for people */
    private record Write(String sql, Binding binding, Supplier<String> failure) {}

    /** Returns null if writes on this connection must run at once. */
    static @Nullable HeldWrites of(Connection transaction) throws SQLException {
        var lent = LentConnection.of(transaction);
        return lent == null ? null : lent.holding();
    }

    void add(String sql, Binding binding, Supplier<String> failure) {
        writes.add(new Write(sql, binding, failure));
    }

    boolean isEmpty() {
        return writes.isEmpty();
    }

    /** Call it at a rollback. */
    void drop() {
        writes.clear();
        hasFailed = false;
    }

    /** A write may fail before the server sees it, as with a value that cannot be bound. The server would commit then. */
    void requireCommittable() {
        if (hasFailed) throw new IllegalStateException(FAILED + ", but the work continued. Nothing was committed.");
    }

    /**
     * @throws SQLException if the commit has failed or may have happened, and after a timeout
     * @throws RuntimeException if a write has failed
     */
    void send(boolean commits) throws SQLException {
        boolean hadFailed = hasFailed;
        hasFailed = true;
        try {
            int sent = 0;
            while (writes.size() - sent > MOST_JOINED) sent = sendEqualOnes(sent);
            sendJoined(writes.subList(sent, writes.size()), commits);
            hasFailed = hadFailed;
        } catch (SQLException e) {
            // Only then does the caller end the silent session, which keeps its locks.
            if (NetworkTimeouts.isTimeout(e)) throw e;
            // A failed commit ends the transaction. Only a failed write leaves it open.
            if (commits && session.getTransactionState() != TransactionState.FAILED) throw e;
            throw failure(e);
        } finally {
            writes.clear();
        }
    }

    /** Sends writes with the same SQL in one round trip. Returns the index after them. */
    private int sendEqualOnes(int from) throws SQLException {
        var sql = writes.get(from).sql();
        int next = from;
        try (var statement = connection.prepareStatement(sql)) {
            for (; next < writes.size() && writes.get(next).sql().equals(sql); next++) {
                var unused = writes.get(next).binding().bind(statement, 0);
                statement.addBatch();
            }
            statement.executeBatch();
        }
        return next;
    }

    private void sendJoined(List<Write> joined, boolean commits) throws SQLException {
        if (joined.isEmpty()) return;
        var sql = new StringJoiner(";");
        for (var write : joined) sql.add(write.sql());
        if (commits) sql.add("COMMIT");
        try (var statement = connection.prepareStatement(sql.toString())) {
            int bound = 0;
            for (var write : joined) bound = write.binding().bind(statement, bound);
            statement.execute();
        }
    }

    /** The driver does not tell which statement has failed. */
    private RuntimeException failure(SQLException e) {
        if (PostgresInbox.isDuplicate(e)) return new LastWrites.DuplicateException();
        var first = writes.getFirst();
        boolean areAlike = writes.stream().allMatch(write -> write.sql().equals(first.sql()));
        return LastWrites.failure(areAlike ? first.failure().get() : FAILED, PostgresInbox.asConflict(e));
    }
}
