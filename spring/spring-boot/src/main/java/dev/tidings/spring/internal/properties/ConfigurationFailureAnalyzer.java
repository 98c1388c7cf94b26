package dev.tidings.spring.internal.properties;

import dev.tidings.ConfigurationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * A configuration error and its remedy, without a stack trace. Runs before Boot's analyzers, which might print a
 * password.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class ConfigurationFailureAnalyzer extends AbstractFailureAnalyzer<ConfigurationException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, ConfigurationException cause) {
        if (cause instanceof InvalidPropertyException property)
            return new FailureAnalysis(property.problem(), property.remedy(), cause);
        return new FailureAnalysis(String.valueOf(cause.getMessage()), null, cause);
    }
}
