package dev.tidings.internal.monitoring;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The times of a delivery that has not been handled yet.
 *
 * @param timestamp the transport's time, perhaps in whole seconds; null if the publisher has set none
 * @param eventTime the time in the message; null if nobody has decoded it yet
 * @param notBefore the {@link LastEmpty} time at its delivery; null if there was none
 */
public record HeldMessage(
        @Nullable Instant timestamp,
        @Nullable Instant eventTime,
        @Nullable Instant notBefore) {

    /** Earlier times stand for no time, or have the wrong unit. */
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");

    /** A later time comes from a wrong clock, or has milliseconds in place of seconds. */
    private static final Duration MOST_AHEAD = Duration.ofSeconds(2);

    /** Returns the publisher's time, or null if it has given none that can be true. */
    public @Nullable Instant published(Instant now) {
        var stamped = plausible(timestamp, now);
        var own = plausible(eventTime, now);
        if (stamped == null) return own;
        return own != null && own.getEpochSecond() == stamped.getEpochSecond() ? own : stamped;
    }

    private static @Nullable Instant plausible(@Nullable Instant time, Instant now) {
        return time == null || time.isBefore(EARLIEST) || time.isAfter(now.plus(MOST_AHEAD)) ? null : time;
    }
}
