package dev.tidings;

import org.jspecify.annotations.Nullable;

/** The superclass of the exceptions that Tidings throws. The subclass tells whether trying again can help. */
public abstract class TidingsException extends RuntimeException {

    private static final long serialVersionUID = 1;

    protected TidingsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
