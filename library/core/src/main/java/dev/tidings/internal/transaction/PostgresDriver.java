package dev.tidings.internal.transaction;

import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.spi.DatabaseOutage;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls that JDBC lacks. They are reflective, because an application without a store may have another driver. */
public final class PostgresDriver {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final String IN_FAILED_TRANSACTION = "25P02";
    private static final int OLDEST_SERVER = 15;

    // Only the first is public API of the driver.
    private static final @Nullable Method CANCEL_IF_OPEN = method("PGConnection", "cancelQuery");
    private static final @Nullable Method EXECUTOR = method("core.BaseConnection", "getQueryExecutor");
    private static final @Nullable Method STATE = method("core.QueryExecutor", "getTransactionState");
    private static final @Nullable Method CANCEL = method("core.QueryExecutor", "sendQueryCancel");
    private static final @Nullable Method IS_LOCKED_FOR = (Method) attempt(() -> {
        var method =
                Class.forName("org.postgresql.core.v3.QueryExecutorImpl").getDeclaredMethod("hasLockOn", Object.class);
        method.setAccessible(true);
        return method;
    });

    private PostgresDriver() {}

    /** Returns whether the connection leads to a supported PostgreSQL, through any driver. Needs no round trip. */
    public static boolean isPostgres(Connection connection) {
        return Boolean.TRUE.equals(attempt(() -> {
            var about = connection.getMetaData();
            return about.getDatabaseProductName().equals("PostgreSQL")
                    && about.getDatabaseMajorVersion() >= OLDEST_SERVER;
        }));
    }

    /**
     * Returns whether a statement has failed. A commit would then roll back, and report success. If the driver does not
     * tell, this asks the database.
     */
    public static boolean hasFailed(Connection transaction) {
        return switch (String.valueOf(call(call(sessionOf(transaction), EXECUTOR), STATE))) {
            case "FAILED" -> true;
            case "IDLE", "OPEN" -> false;
            default -> isPostgres(transaction) && refusesStatements(transaction);
        };
    }

    private static boolean refusesStatements(Connection transaction) {
        try (var statement = transaction.prepareStatement("select 1")) {
            statement.execute();
            return false;
        } catch (SQLException e) {
            if (isAfterFailure(e)) return true;
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("cannot check the transaction", e));
        }
    }

    /** Returns whether the database has refused a statement because an earlier one of its transaction had failed. */
    public static boolean isAfterFailure(SQLException e) {
        return IN_FAILED_TRANSACTION.equals(e.getSQLState());
    }

    /** Returns whether a COPY is under way. The driver makes any other statement wait for its end. */
    public static boolean isCopying(Connection connection) {
        var executor = call(sessionOf(connection), EXECUTOR);
        var isLockedFor = IS_LOCKED_FOR;
        return executor != null
                && isLockedFor != null
                && Boolean.FALSE.equals(attempt(() -> isLockedFor.invoke(executor, new Object[1])));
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
        var session = sessionOf(connection);
        var executor = call(session, EXECUTOR);
        call(session, CANCEL_IF_OPEN);
        attempt(() -> {
            connection.abort(Runnable::run);
            return connection;
        });
        call(executor, CANCEL);
    }

    /** Returns the same object for all wrappers of one connection, or null with another driver. */
    public static @Nullable Object sessionOf(Connection connection) {
        var known = CANCEL_IF_OPEN;
        return known != null ? attempt(() -> connection.unwrap(known.getDeclaringClass())) : null;
    }

    private static @Nullable Object call(@Nullable Object target, @Nullable Method method) {
        return target == null || method == null ? null : attempt(() -> method.invoke(target));
    }

    private static @Nullable Method method(String type, String name) {
        return (Method) attempt(() -> Class.forName("org.postgresql." + type).getMethod(name));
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
