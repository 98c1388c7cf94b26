package dev.tidings.operations.trend;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a service. Each unknown value is null.
 *
 * @param seenAt its last report; null if it does not report
 * @param isNew whether it started in the last hour
 */
public record RunningInstance(
        String name,
        @Nullable String host,
        @Nullable String tidingsVersion,
        @Nullable String applicationVersion,
        @Nullable List<String> queues,
        @Nullable Instant startedAt,
        @Nullable Instant seenAt,
        boolean isNew) {

    /** Returns the source and the process id, without the UUID that makes the name unique. */
    public String shortName() {
        return name.replaceFirst("/[-0-9a-f]{36}$", "");
    }
}
