package dev.tidings;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the broker or the database did not answer. Trying again can help.
 *
 * <p>The subclasses tell whether a publish or a commit may have taken effect. This class itself means that nothing was
 * published or committed.
 */
public sealed class UnavailableException extends TidingsException
        permits NotPublishedException, OutboxFullException, UnconfirmedException {

    private static final long serialVersionUID = 1;

    public UnavailableException(String message) {
        this(message, null);
    }

    public UnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
