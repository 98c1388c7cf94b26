package dev.tidings;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the broker refuses the user, the password, the vhost, or access to an exchange or a queue. The text says
 * which, and how to correct it.
 */
public final class BrokerRefusalException extends ConfigurationException {

    private static final long serialVersionUID = 1;

    public BrokerRefusalException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
