package dev.tidings.embedded;

/**
 * A failed start of the embedded broker or database. The message names the port or the directory, and says what to do.
 */
public final class EmbeddedStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    EmbeddedStartException(String message) {
        super(message);
    }

    EmbeddedStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
