package dev.tidings;

import org.jspecify.annotations.Nullable;

/** Thrown if the configuration is wrong. Trying again does not help; the text says what to change. */
public class ConfigurationException extends TidingsException {

    private static final long serialVersionUID = 1;

    public ConfigurationException(String message) {
        this(message, null);
    }

    public ConfigurationException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
