package dev.tidings.spring.internal.messaging;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import tools.jackson.databind.cfg.PackageVersion;

/**
 * An explanation for annotations that are too old for Jackson 3. Both Jacksons share one jar of annotations, and Spring
 * Boot 3.5 chooses its version for Jackson 2.
 */
final class JacksonFailureAnalyzer extends AbstractFailureAnalyzer<LinkageError> {

    /** Jackson 3.0 goes with annotations 2.20, 3.1 with 2.21, and so on. */
    private static final int FIRST_MINOR = 20;

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, LinkageError cause) {
        if (!String.valueOf(cause.getMessage()).replace('/', '.').contains("com.fasterxml.jackson.annotation."))
            return null;
        var needed = "2." + (FIRST_MINOR + PackageVersion.VERSION.getMinorVersion());
        return new FailureAnalysis(
                "Tidings uses Jackson " + PackageVersion.VERSION + ", which needs jackson-annotations " + needed
                        + " or newer. The application has an older version.",
                "Add com.fasterxml.jackson.core:jackson-annotations:" + needed + " to the dependencies of your"
                        + " application, with this version. Jackson 2 works with it too.",
                cause);
    }
}
