package dev.tidings.internal.consumer.pipeline;

/**
 * Wraps a failure that the handler cannot have caused: it came before the handler ran, or the transaction got no
 * connection.
 */
public final class NotBegunException extends Exception {

    private static final long serialVersionUID = 1;

    private final Exception failure;

    private NotBegunException(Exception failure) {
        super(null, failure, false, false);
        this.failure = failure;
    }

    /** Leaves an interrupt as it is, because callers look for it. */
    public static Exception of(Exception failure) {
        return failure instanceof InterruptedException ? failure : new NotBegunException(failure);
    }

    public Exception failure() {
        return failure;
    }

    @Override
    public String getMessage() {
        return String.valueOf(failure.getMessage());
    }
}
