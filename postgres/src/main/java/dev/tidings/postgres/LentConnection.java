package dev.tidings.postgres;

import dev.tidings.internal.publish.LastWrites;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PreferQueryMode;

/**
 * The connection of one transaction that Tidings begins. Its end has a timeout, and takes the {@link HeldWrites} along.
 * Not thread-safe.
 */
final class LentConnection implements BoundedCalls.Calls {

    private final Connection connection;
    private final NetworkTimeouts timeouts;
    private @Nullable HeldWrites held;
    private boolean isHolding;
    private boolean isRepeatable;

    private LentConnection(Connection connection, NetworkTimeouts timeouts) {
        this.connection = connection;
        this.timeouts = timeouts;
    }

    static Connection around(Connection connection, NetworkTimeouts timeouts) {
        return BoundedCalls.proxy(Connection.class, new LentConnection(connection, timeouts), LastWrites.class);
    }

    /** Returns null if the application or a framework has begun the transaction. */
    static @Nullable LentConnection of(Connection transaction) throws SQLException {
        return transaction.isWrapperFor(LentConnection.class) ? transaction.unwrap(LentConnection.class) : null;
    }

    /** Notes that Tidings can repeat this transaction without a double effect. */
    void markRepeatable() {
        isRepeatable = true;
    }

    /** Returns null if a write must run at once. */
    @Nullable
    HeldWrites holding() throws SQLException {
        if (!isHolding) return null;
        if (held == null && Sessions.of(connection) instanceof BaseConnection session && canJoin(session))
            held = new HeldWrites(connection, session);
        return held;
    }

    /** With other settings, the driver surrounds statements with savepoints, or goes on after an error. */
    private static boolean canJoin(BaseConnection session) {
        return session.getAutosave() == AutoSave.NEVER && session.getPreferQueryMode() == PreferQueryMode.EXTENDED;
    }

    @Override
    public @Nullable Object answer(Method method, Object @Nullable [] arguments) throws SQLException {
        var first = arguments == null ? null : arguments[0];
        switch (method.getName()) {
            case "setHolding" -> isHolding = Boolean.TRUE.equals(first);
            case "commit" -> commit();
            case "rollback" -> rollBack(method, arguments);
            case "prepareStatement", "createStatement", "prepareCall", "setSavepoint" -> {
                sendHeld();
                return BoundedCalls.invoke(connection, method, arguments);
            }
            case "isWrapperFor" -> {
                return LentConnection.class.equals(first) || connection.isWrapperFor((Class<?>) first);
            }
            case "unwrap" -> {
                return LentConnection.class.equals(first) ? this : connection.unwrap((Class<?>) first);
            }
            default -> {
                return BoundedCalls.invoke(connection, method, arguments);
            }
        }
        return null;
    }

    /** All held writes are younger than the last savepoint. */
    private void rollBack(Method method, Object @Nullable [] arguments) throws SQLException {
        if (held != null) held.drop();
        timeouts.within(method, BoundedCalls.QUICK, connection, open -> BoundedCalls.invoke(open, method, arguments));
    }

    private void sendHeld() throws SQLException {
        var writes = held;
        if (writes == null || writes.isEmpty()) return;
        try {
            timeouts.within(HeldWrites.class, BoundedCalls.QUICK, connection, open -> {
                writes.send(false);
                return true;
            });
        } catch (SQLException e) {
            throw LastWrites.failure(HeldWrites.FAILED, e);
        }
    }

    private void commit() throws SQLException {
        var writes = held;
        if (writes != null) writes.requireCommittable();
        if (writes != null && !writes.isEmpty() && !mayJoinCommit()) sendHeld();
        Duration timeout = isRepeatable ? BoundedCalls.QUICK : NetworkTimeouts.LONGEST;
        timeouts.within(timeout, timeout, connection, open -> {
            if (writes != null && !writes.isEmpty()) writes.send(true);
            open.commit(); // sends nothing if the transaction has ended
            return true;
        });
    }

    /** A commit that cannot be repeated has a long timeout. With it, a silent write would keep its locks for minutes. */
    private boolean mayJoinCommit() throws SQLException {
        return isRepeatable && isPlain();
    }

    /** Another wrapper may do something of its own in {@code commit()}, or prevent the commit. */
    private boolean isPlain() throws SQLException {
        return connection instanceof BaseConnection
                || (connection.getClass().getName().equals("com.zaxxer.hikari.pool.HikariProxyConnection")
                        && connection.unwrap(Connection.class) instanceof BaseConnection);
    }
}
