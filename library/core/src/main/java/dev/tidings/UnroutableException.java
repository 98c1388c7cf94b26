package dev.tidings;

/**
 * Thrown if no queue is bound for a command, or for an event that requires a subscriber. Start the application that
 * receives it, then publish again.
 */
public final class UnroutableException extends TidingsException {

    private static final long serialVersionUID = 1;

    public UnroutableException(String message) {
        super(message, null);
    }
}
