package dev.tidings;

/** Thrown if an exchange or a queue already exists on the broker with other settings. The text names the difference. */
public final class TopologyConflictException extends ConfigurationException {

    private static final long serialVersionUID = 1;

    public TopologyConflictException(String message, Throwable cause) {
        super(message, cause);
    }
}
