package dev.tidings.postgres.internal.jdbc;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.transaction.ForwardingConnection;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.spi.DatabaseOutage.Query;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PreferQueryMode;

/**
 * The connection of a transaction that the store begins, or that a framework lends. It holds Tidings' writes back, to
 * send them together, and its end has a timeout. After an error, the server skips the rest, and the commit too. So a
 * write must raise an error wherever it would otherwise report a failure. Not thread-safe.
 */
public final class HeldWrites extends ForwardingConnection implements LastWrites {

    private static final String FAILED = "Tidings cannot write to its tables in this transaction";

    /** Each sequence of statements is prepared on its own. Longer ones are rarely the same twice. */
    private static final int MOST_JOINED = 6;

    private final Connection connection;
    private final NetworkTimeouts timeouts;
    private final Failures failures;
    private final List<Write> writes = new ArrayList<>();
    private @Nullable BaseConnection session;
    private @Nullable Host host;
    private boolean isHolding;
    private boolean isRepeatable;
    private boolean hasFailed;

    /** Turns the error of held writes into the exception that their callers expect. */
    public interface Failures {
        RuntimeException of(String what, SQLException cause);
    }

    public HeldWrites(Connection connection, NetworkTimeouts timeouts, Failures failures) {
        this.connection = connection;
        this.timeouts = timeouts;
        this.failures = failures;
    }

    /** Binds the parameters of one statement among others. */
    public interface Binding {
        /** Returns the index of the last parameter. */
        int bind(PreparedStatement statement, int before) throws SQLException;
    }

    /** Leaves a connection alone if it has an unknown wrapper, or if a write must fail with its usual exception. */
    static void putBelow(Host host, NetworkTimeouts timeouts, Failures failures) throws SQLException {
        if (!host.isHolding() || host.target() instanceof HeldWrites) return;
        if (!(Sessions.of(host.target()) instanceof BaseConnection session)
                || !isPlain(host.innerTarget())
                || !canJoin(session)
                || session.isReadOnly()
                || session.getAutoCommit()
                || session.getTransactionState() == TransactionState.FAILED) return;
        var held = new HeldWrites(host.target(), timeouts, failures);
        held.host = host;
        host.forwardTo(held);
    }

    static @Nullable HeldWrites behind(Connection transaction) {
        var last = LastWrites.of(transaction);
        return (last instanceof Host host ? host.target() : last) instanceof HeldWrites held ? held : null;
    }

    /** Returns null if writes on this connection must run at once. */
    public static @Nullable HeldWrites of(Connection transaction) throws SQLException {
        var held = behind(transaction);
        if (held == null || !(held.host == null ? held.isHolding : held.host.isHolding())) return null;
        if (held.session == null && Sessions.of(held.connection) instanceof BaseConnection session && canJoin(session))
            held.session = session;
        return held.session == null ? null : held;
    }

    /** With other settings, the driver surrounds statements with savepoints, or goes on after an error. */
    private static boolean canJoin(BaseConnection session) {
        return session.getAutosave() == AutoSave.NEVER && session.getPreferQueryMode() == PreferQueryMode.EXTENDED;
    }

    public void add(String sql, Binding binding, Supplier<String> failure) {
        add(new Write(sql, binding, failure, null));
    }

    public void add(Write write) {
        writes.add(write);
    }

    /** Notes that Tidings can repeat this transaction without a double effect. */
    void markRepeatable() {
        isRepeatable = true;
    }

    @Override
    public void setHolding(boolean isHolding) {
        this.isHolding = isHolding;
    }

    @Override
    protected Connection target() {
        return connection;
    }

    @Override
    protected <S extends Statement> S statement(Class<S> type, @Nullable String sql, Query<S> create)
            throws SQLException {
        sendHeld();
        return create.run();
    }

    @Override
    public Savepoint setSavepoint() throws SQLException {
        sendHeld();
        return connection.setSavepoint();
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        sendHeld();
        return connection.setSavepoint(name);
    }

    @Override
    public void rollback() throws SQLException {
        rollBackTo(null);
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        rollBackTo(requireNonNull(savepoint));
    }

    /** All held writes are younger than the last savepoint. */
    private void rollBackTo(@Nullable Savepoint savepoint) throws SQLException {
        writes.clear();
        hasFailed = false;
        timeouts.within("rollback", BoundedCalls.QUICK, connection, open -> {
            if (savepoint == null) open.rollback();
            else open.rollback(savepoint);
            return true;
        });
    }

    @Override
    public void commit() throws SQLException {
        // A write may fail before the server sees it, as with a value that cannot be bound.
        if (hasFailed) throw new IllegalStateException(FAILED + ", but the work continued. Nothing was committed.");
        var last = List.copyOf(writes);
        boolean isPlain = !last.isEmpty() && (host != null || isPlain(connection));
        boolean isQuick = isRepeatable && (host == null || host.isUnobserved());
        // With the long timeout of a commit that cannot be repeated, a silent write would keep its locks for minutes.
        // And only a separate write tells an earlier outage from an unknown commit.
        boolean joins = isPlain && (isQuick || (host != null && host.mayJoinSlowCommit()));
        if (!joins) sendHeld();
        var timeout = isQuick ? BoundedCalls.QUICK : NetworkTimeouts.LONGEST;
        timeouts.within(timeout, timeout, connection, open -> {
            send(true);
            open.commit(); // sends nothing if the transaction has ended
            return true;
        });
        // No statement of the application came between these writes and the commit.
        if (isPlain)
            for (var write : last)
                if (write.answer() != null) write.answer().committed().run();
    }

    /** Another wrapper may do something of its own in {@code commit()}, or prevent the commit. */
    private static boolean isPlain(Connection connection) throws SQLException {
        return connection instanceof BaseConnection
                || (connection.getClass().getName().equals("com.zaxxer.hikari.pool.HikariProxyConnection")
                        && connection.unwrap(Connection.class) instanceof BaseConnection);
    }

    private void sendHeld() {
        if (writes.isEmpty()) return;
        try {
            timeouts.within(HeldWrites.class, BoundedCalls.QUICK, connection, open -> {
                send(false);
                return true;
            });
        } catch (SQLException e) {
            throw LastWrites.failure(FAILED, e);
        }
    }

    /**
     * @throws SQLException if the commit has failed or may have happened, and after a timeout
     * @throws RuntimeException if a write has failed
     */
    private void send(boolean commits) throws SQLException {
        boolean hadFailed = hasFailed;
        hasFailed = true;
        try {
            int sent = 0;
            while (writes.size() - sent > MOST_JOINED) sent = sendEqualOnes(sent);
            Write.sendJoined(connection, writes.subList(sent, writes.size()), commits);
            hasFailed = hadFailed;
        } catch (SQLException e) {
            // Only then does the caller end the silent session, which keeps its locks.
            if (NetworkTimeouts.isTimeout(e)) throw e;
            if (commits && !isUncommitted(requireNonNull(session))) throw e;
            throw failure(e);
        } finally {
            writes.clear();
        }
    }

    /**
     * A failed commit ends the transaction. Only a failed write leaves it open, even healthy if the driver has refused a
     * value. Spring may not roll back after an {@code SQLException}, and its return to auto-commit would then commit.
     */
    private static boolean isUncommitted(BaseConnection session) throws SQLException {
        var state = session.getTransactionState();
        return state == TransactionState.FAILED || (state == TransactionState.OPEN && !session.isClosed());
    }

    /** Sends writes with the same SQL in one round trip. Returns the index after them. */
    private int sendEqualOnes(int from) throws SQLException {
        var sql = writes.get(from).sql();
        int next = from;
        while (next < writes.size() && writes.get(next).sql().equals(sql)) next++;
        Write.sendEqual(connection, writes.subList(from, next));
        return next;
    }

    /** The driver does not tell which statement has failed. */
    private RuntimeException failure(SQLException e) {
        var first = writes.getFirst();
        boolean areAlike = writes.stream().allMatch(write -> write.sql().equals(first.sql()));
        return failures.of(areAlike ? first.failure().get() : FAILED, e);
    }
}
