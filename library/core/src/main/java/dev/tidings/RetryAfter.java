package dev.tidings;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a handler to choose the delay before the next attempt, for example after a {@code Retry-After} header. The
 * handler's changes roll back, and the attempt counts. Without a store, only a delay of 0 leads to another attempt.
 *
 * <p>To stay within a quota, also set {@link Subscription#maxPerSecond}. Otherwise a backlog uses up its attempts.
 */
public final class RetryAfter extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Duration delay;

    /** @param delay 0 to a year */
    public RetryAfter(Duration delay) {
        this(delay, null);
    }

    /**
     * @param delay 0 to a year
     * @param cause the reason for the delay, or null
     */
    public RetryAfter(Duration delay, @Nullable Throwable cause) {
        super("retry after " + delay, cause);
        if (delay.isNegative() || delay.compareTo(Duration.ofDays(366)) > 0)
            throw new IllegalArgumentException("delay must be 0 to a year: " + delay);
        this.delay = delay;
    }

    /** Returns the delay before the next attempt. */
    public Duration delay() {
        return delay;
    }
}
