package dev.tidings.internal.consumer.pipeline;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;

/** Thrown if a handler exceeds its timeout. Its stack is the place where the handler was at that time. */
public final class HandlerTimeoutException extends TimeoutException {

    private static final long serialVersionUID = 1;

    HandlerTimeoutException(Duration timeout) {
        super("the handler did not return within " + timeout.toMillis() + " ms; its transaction was rolled back");
    }

    /** Returns whether the handler waited for the database, which may have been silent for everybody. */
    public boolean wasInDatabase() {
        return Arrays.stream(getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("org.postgresql."));
    }
}
