package dev.tidings.operations.saga;

import java.util.Locale;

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
