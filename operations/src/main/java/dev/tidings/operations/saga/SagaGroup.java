package dev.tidings.operations.saga;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The sagas that a list selects: those of one status, or of a condition that spans several. */
public enum SagaGroup {
    STUCK,
    /** Could not continue three times in a row, whatever the status. */
    FAILING,
    /** Running or compensating. */
    ACTIVE,
    RUNNING,
    COMPENSATING,
    COMPLETED,
    COMPENSATED,
    CANCELLED,
    ALL;

    /**
     * Reads a name in any case.
     *
     * @throws IllegalArgumentException if no group has this name
     */
    public static SagaGroup named(String name) {
        for (var each : values()) if (each.name().equalsIgnoreCase(name)) return each;
        throw new IllegalArgumentException("The status must be one of "
                + Arrays.stream(values()).map(SagaGroup::word).collect(Collectors.joining(", ")) + ".");
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Sagas that have not ended are listed from the oldest, because that one is the slowest. */
    public boolean isOldestFirst() {
        return switch (this) {
            case STUCK, FAILING, ACTIVE, RUNNING, COMPENSATING -> true;
            case COMPLETED, COMPENSATED, CANCELLED, ALL -> false;
        };
    }
}
