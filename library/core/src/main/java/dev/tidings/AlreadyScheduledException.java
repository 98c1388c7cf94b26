package dev.tidings;

/**
 * Thrown if a message with the same id is already scheduled. That message stays as it is, and the transaction can
 * continue. To replace the message, cancel it first.
 *
 * <p>If you repeat a transaction after an {@link UnconfirmedException}, this exception means that the first one took
 * effect.
 */
public final class AlreadyScheduledException extends TidingsException {

    private static final long serialVersionUID = 1;

    public AlreadyScheduledException(String message) {
        super(message, null);
    }
}
