package dev.tidings.spring.internal.store;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.NestedExceptionUtils;

/**
 * An explanation for a startup at which Hibernate found no database. Hibernate names neither the database nor the
 * reason.
 */
final class DialectFailureAnalyzer implements FailureAnalyzer {

    private static final String HIBERNATE_SAYS = "Unable to determine Dialect without JDBC metadata";

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        var cause = NestedExceptionUtils.getMostSpecificCause(failure);
        if (!String.valueOf(cause.getMessage()).startsWith(HIBERNATE_SAYS)) return null;
        return new FailureAnalysis(
                "The database does not answer: Hibernate cannot determine its dialect.",
                "Start it, or correct spring.datasource.url. To start without it, set spring.jpa.database-platform to"
                        + " org.hibernate.dialect.PostgreSQLDialect.",
                cause);
    }
}
