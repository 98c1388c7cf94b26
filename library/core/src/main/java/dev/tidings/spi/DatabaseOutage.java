package dev.tidings.spi;

import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A classifier of database failures: no answer, or a refusal. For implementations of {@link Transactions}.
 *
 * <p>An outage is an interrupted wait for a pool's connection, a connection exception of JDBC, or one of <a
 * href="https://www.postgresql.org/docs/18/errcodes-appendix.html">these SQLStates</a>:
 *
 * <ul>
 *   <li>class 08: connection exception
 *   <li>class 53: insufficient resources, such as a full disk; but not 53400, a limit such as {@code temp_file_limit}
 *   <li>57P01, 57P02, 57P03, 57P05: shutdown, start, idle session timeout
 *   <li>25006: read-only server, at a switch-over
 * </ul>
 */
public final class DatabaseOutage {

    private static final int DEEPEST_CAUSE = 20;

    private DatabaseOutage() {}

    /**
     * Returns an {@link UnavailableException} if the failure or a cause is an outage, and otherwise the failure itself.
     */
    public static Exception asUnavailable(Exception failure) {
        return asUnavailable(failure, cause -> false);
    }

    /**
     * Returns the same as {@link #asUnavailable(Exception)}, with further kinds of outage.
     *
     * @param more tells whether one cause is an outage, such as an exception of a framework
     */
    public static Exception asUnavailable(Exception failure, Predicate<? super Throwable> more) {
        if (failure instanceof InterruptedException) return failure; // not an outage
        int depth = 0;
        for (Throwable cause = failure; cause != null && depth < DEEPEST_CAUSE; cause = cause.getCause(), depth++) {
            if (cause instanceof UnavailableException) return failure;
            if (isOutage(cause) || more.test(cause))
                return new UnavailableException("the database did not answer: " + cause, failure);
        }
        return failure;
    }

    /** A query or a change in the database. */
    @FunctionalInterface
    public interface Query<R extends @Nullable Object> {
        R run() throws SQLException;
    }

    /**
     * Runs a query, and converts its {@link SQLException}.
     *
     * @throws UnconfirmedException if the database does not answer; a change may have taken effect
     * @throws StoreException if the database refuses the query
     */
    public static <R extends @Nullable Object> R ask(Query<R> query) {
        try {
            return query.run();
        } catch (SQLException e) {
            if (asUnavailable(e) instanceof UnavailableException)
                throw new UnconfirmedException("the database did not answer a query: " + e.getMessage(), e);
            throw new StoreException("the database refused a query", e);
        }
    }

    /**
     * Returns an {@link UnconfirmedException} if a commit failed because of an outage, and otherwise the failure
     * itself.
     */
    public static Exception asUnconfirmed(Exception failure) {
        return asUnavailable(failure) instanceof UnavailableException
                ? new UnconfirmedException("the database did not confirm the commit: " + failure, failure)
                : failure;
    }

    /**
     * Returns an {@link UnavailableException} if the failure is an outage, and otherwise the exception of the supplier.
     */
    public static RuntimeException unavailableOr(SQLException failure, Supplier<? extends RuntimeException> otherwise) {
        return asUnavailable(failure) instanceof UnavailableException unavailable ? unavailable : otherwise.get();
    }

    /**
     * Returns whether the database let this transaction fail in favour of another (40001 and 40P01). A retry may
     * succeed.
     */
    public static boolean isConflict(Throwable failure) {
        return hasState(failure, "40001|40P01");
    }

    /** Returns whether the transaction or its server is read-only, and has refused a write: 25006. */
    public static boolean isReadOnly(Throwable failure) {
        return hasState(failure, "25006");
    }

    /** Returns whether a statement waited for a lock for longer than it may: 55P03. */
    public static boolean isLockTimeout(Throwable failure) {
        return hasState(failure, "55P03");
    }

    /**
     * Returns whether the database refuses the login: class 28 (invalid authorization) and 3D000 (no such database). A
     * pool may report it as an outage.
     */
    public static boolean isLoginRefused(Throwable failure) {
        return hasState(failure, "28.*|3D000");
    }

    /**
     * Returns whether the database can never store the data: class 22 (data exception) and class 54 (program limit
     * exceeded).
     */
    public static boolean isUnstorable(Throwable failure) {
        return hasState(failure, "(22|54).*");
    }

    private static boolean hasState(Throwable failure, String pattern) {
        int depth = 0;
        for (Throwable cause = failure; cause != null && depth < DEEPEST_CAUSE; cause = cause.getCause(), depth++)
            if (cause instanceof SQLException e
                    && e.getSQLState() != null
                    && e.getSQLState().matches(pattern)) return true;
        return false;
    }

    private static boolean isOutage(Throwable cause) {
        return switch (cause) {
            case SQLTransientConnectionException e -> true;
            case SQLNonTransientConnectionException e -> true;
            case SQLRecoverableException e -> true;
            case SQLException e -> isOutage(e.getSQLState()) || e.getCause() instanceof InterruptedException;
            default -> false;
        };
    }

    private static boolean isOutage(@Nullable String sqlState) {
        return sqlState != null
                && !sqlState.equals("53400")
                && (sqlState.startsWith("08") || sqlState.startsWith("53") || sqlState.matches("57P0[1-35]|25006"));
    }
}
