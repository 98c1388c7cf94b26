package dev.tidings.spring.internal.store;

import dev.tidings.UnavailableException;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Three lines that explain a startup without a usable database, whichever bean needed it. */
final class DatabaseFailureAnalyzer extends AbstractFailureAnalyzer<SQLException> {

    private static final int DEEPEST_CAUSE = 20;
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, SQLException failure) {
        var cause = deepest(failure);
        if (DatabaseOutage.isLoginRefused(failure))
            return analysis(
                    "The database refuses the login",
                    cause,
                    "Correct spring.datasource.username, spring.datasource.password and the database's name in"
                            + " spring.datasource.url. If another user migrates, correct spring.flyway.user and"
                            + " spring.flyway.password.");
        if (cause instanceof SQLTransientConnectionException)
            return analysis(
                    "The connection pool gave no connection in time",
                    cause,
                    "Raise spring.datasource.hikari.maximum-pool-size: Tidings needs two connections more than the"
                            + " application.");
        if (INSUFFICIENT_PRIVILEGE.equals(cause.getSQLState()))
            return analysis(
                    "The database role lacks a privilege",
                    cause,
                    "Grant the privileges in docs/operations/least-privileges.md, or set spring.flyway.user to the"
                            + " role that owns the tables.");
        if (DatabaseOutage.asUnavailable(failure) instanceof UnavailableException)
            return analysis(
                    "The database does not answer",
                    cause,
                    "Start it, or correct spring.datasource.url. To start the application without it, set"
                            + " tidings.store.migrate=false: Tidings then waits for the database.");
        return null;
    }

    private static FailureAnalysis analysis(String what, SQLException cause, String action) {
        var said = String.valueOf(cause.getMessage()).lines().findFirst().orElse("no reason given");
        return new FailureAnalysis(what + ": " + said, action, cause);
    }

    /** Returns the innermost SQLException: a pool wraps the database's own message. */
    private static SQLException deepest(SQLException failure) {
        var deepest = failure;
        Throwable cause = failure.getCause();
        for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; cause = cause.getCause(), depth++)
            if (cause instanceof SQLException sql) deepest = sql;
        return deepest;
    }
}
