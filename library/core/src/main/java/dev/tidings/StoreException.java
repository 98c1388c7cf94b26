package dev.tidings;

/** Thrown if the database answers but refuses a statement of Tidings, for example because a table is missing. */
public final class StoreException extends TidingsException {

    private static final long serialVersionUID = 1;

    public StoreException(String message, Throwable cause) {
        super(message + ": " + cause.getMessage(), cause);
    }
}
