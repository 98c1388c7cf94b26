package dev.tidings;

/**
 * Thrown if more messages wait in the outbox than {@link RelaySettings#maxWaiting(long)} allows, because the broker
 * takes none or is too slow. Nothing was published. Tell your caller to try again later.
 */
public final class OutboxFullException extends UnavailableException {

    private static final long serialVersionUID = 1;

    public OutboxFullException(String message) {
        super(message);
    }
}
