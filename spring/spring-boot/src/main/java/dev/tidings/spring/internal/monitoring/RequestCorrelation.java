package dev.tidings.spring.internal.monitoring;

import dev.tidings.Correlation;
import org.jspecify.annotations.Nullable;

/** The correlation of the HTTP request that this thread serves. */
@FunctionalInterface
public interface RequestCorrelation {

    /** Returns null without a request. */
    @Nullable
    Correlation current();
}
