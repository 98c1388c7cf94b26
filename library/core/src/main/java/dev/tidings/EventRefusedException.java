package dev.tidings;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link Sink} if the other side will never take an event, for example after the HTTP status 400. The event
 * becomes a dead letter, and later events of its subject wait behind it.
 *
 * <p>Do not throw it for a failure that concerns all events, such as a wrong password.
 */
public final class EventRefusedException extends TidingsException {

    private static final long serialVersionUID = 1;

    /** @param reason appears with the dead letter, and in the log */
    public EventRefusedException(String reason) {
        this(reason, null);
    }

    /** @param reason appears with the dead letter, and in the log */
    public EventRefusedException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }
}
