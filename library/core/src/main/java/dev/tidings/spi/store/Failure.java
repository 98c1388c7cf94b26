package dev.tidings.spi.store;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The failure of an attempt at a message, and what follows.
 *
 * @param attempts how many attempts count so far
 * @param deaths how many attempts since the last failure never ended, perhaps because the message ended their process
 * @param reason a code, such as {@code handler-failed} or {@link #RETRY_AFTER}
 * @param detail one sentence, without the values of the message
 * @param exception the class of the exception; null if there was none
 * @param stack the shortened stack trace, with those values; null without an exception. If another attempt follows, it
 *     has at most the text of the exception
 * @param retryAfter the delay before the next attempt; null makes the message a dead letter
 * @param awaitsVersion whether another version of the application may be able to handle the message
 */
public record Failure(
        int attempts,
        int deaths,
        String reason,
        String detail,
        @Nullable String exception,
        @Nullable String stack,
        @Nullable Duration retryAfter,
        boolean awaitsVersion) {

    /** The reason if the handler chose the delay itself. The end of an outage does not shorten this delay. */
    public static final String RETRY_AFTER = "retry-after";

    public Failure {
        requireNonNull(reason, "reason");
        requireNonNull(detail, "detail");
    }

    /** Creates a failure without deaths that awaits no other version. */
    public Failure(
            int attempts,
            String reason,
            String detail,
            @Nullable String exception,
            @Nullable String stack,
            @Nullable Duration retryAfter) {
        this(attempts, 0, reason, detail, exception, stack, retryAfter, false);
    }
}
