package dev.tidings.operations.job;

/** The state of a job does not allow a request. The message says what to do instead. */
public final class JobConflictException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    JobConflictException(String message) {
        super(message);
    }
}
