package dev.tidings.internal.retention;

/** Thrown for an id from before the retention. Nobody can tell whether its work was done already. */
public final class ForgottenException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    ForgottenException(String message) {
        super(message);
    }
}
