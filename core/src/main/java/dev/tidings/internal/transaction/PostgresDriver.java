package dev.tidings.internal.transaction;

import dev.tidings.Subscription;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls that JDBC lacks. They are reflective, because an application without a store may have another driver. */
public final class PostgresDriver {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final @Nullable Method EXECUTOR = method("BaseConnection", "getQueryExecutor");
    private static final @Nullable Method STATE = method("QueryExecutor", "getTransactionState");
    private static final @Nullable Method CANCEL = method("QueryExecutor", "sendQueryCancel");

    private PostgresDriver() {}

    /** Returns whether a statement has failed. A commit would then roll back, and report success. */
    public static boolean hasFailed(Connection transaction) {
        return String.valueOf(call(sessionOf(transaction), STATE)).equals("FAILED");
    }

    /**
     * Ends the session, so that the database rolls back and frees the locks.
     *
     * <p>PostgreSQL does not notice a closed socket while it runs a statement, and <a
     * href="https://github.com/pgjdbc/pgjdbc/issues/3254">abort cancels nothing</a>. JDBC can cancel only a known
     * statement, and frameworks create theirs out of sight. So this asks the driver, twice: a pooler passes on only the
     * request of a connected client, and the handler may begin another statement until the abort.
     */
    static void abort(Connection connection) {
        var executor = sessionOf(connection);
        call(executor, CANCEL);
        attempt(() -> {
            connection.abort(Runnable::run);
            return connection;
        });
        call(executor, CANCEL);
    }

    /** Returns the same object for all wrappers of one connection, or null with another driver. */
    public static @Nullable Object sessionOf(Connection connection) {
        var getter = EXECUTOR;
        return getter != null ? call(attempt(() -> connection.unwrap(getter.getDeclaringClass())), getter) : null;
    }

    private static @Nullable Object call(@Nullable Object target, @Nullable Method method) {
        return target == null || method == null ? null : attempt(() -> method.invoke(target));
    }

    private static @Nullable Method method(String type, String name) {
        return (Method)
                attempt(() -> Class.forName("org.postgresql.core." + type).getMethod(name));
    }

    static @Nullable Object attempt(Callable<@Nullable Object> step) {
        try {
            return step.call();
        } catch (Exception e) {
            log.debug("a call to the driver failed: {}", e.toString());
            return null;
        }
    }
}
