package dev.tidings.saga;

/** The status of a saga. */
public enum SagaStatus {
    /** Its steps are running. */
    RUNNING,
    /** Its steps are being undone. */
    COMPENSATING,
    /** All steps are done. */
    COMPLETED,
    /** All steps are undone. */
    COMPENSATED,
    /** All steps are undone, because somebody cancelled the saga. */
    CANCELLED,
    /** It can neither continue nor be undone. A person must resume or skip the stuck step. */
    STUCK;

    /** Returns whether the saga has ended. */
    public boolean hasEnded() {
        return switch (this) {
            case COMPLETED, COMPENSATED, CANCELLED -> true;
            case RUNNING, COMPENSATING, STUCK -> false;
        };
    }
}
