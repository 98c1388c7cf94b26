package dev.tidings.saga;

/** A request of a person, or of another service, to a saga. */
public enum SagaRequest {
    /** Undo the saga. Possible while it runs and has sent no irreversible command. */
    CANCEL,
    /** Try the stuck step again. */
    RESUME,
    /** Continue as if the stuck step had succeeded. */
    SKIP,
    /** Send the pending commands again now, and look for awaited events again. */
    RETRY;

    /** Returns whether a saga with this status accepts the request. */
    public boolean isFor(SagaStatus status) {
        return switch (this) {
            case CANCEL -> status == SagaStatus.RUNNING;
            case RESUME, SKIP -> status == SagaStatus.STUCK;
            case RETRY -> status == SagaStatus.RUNNING || status == SagaStatus.COMPENSATING;
        };
    }
}
