package dev.tidings.internal.handler;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a forwarder if its sink has failed. The sink's failure is not its cause, so that nobody takes a lost connection
 * of the sink for an outage of Tidings' own broker or database.
 */
public final class NotForwardedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Throwable failure;
    private final @Nullable Duration delay;

    /** @param delay null makes the event a dead letter */
    public NotForwardedException(Throwable failure, @Nullable Duration delay) {
        super("the sink has failed: " + failure.getClass().getName(), null, false, false);
        this.failure = failure;
        this.delay = delay;
    }

    public Throwable failure() {
        return failure;
    }

    public @Nullable Duration delay() {
        return delay;
    }
}
