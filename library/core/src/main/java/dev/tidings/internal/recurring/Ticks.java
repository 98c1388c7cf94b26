package dev.tidings.internal.recurring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Recurring;
import dev.tidings.internal.store.Recurrences.Position;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The rules that choose and identify the next tick. */
final class Ticks {

    /** Covers a restart or a failover. */
    static final Duration GRACE = Duration.ofMinutes(10);

    /** An inbox parks an older tick. */
    private static final Duration OLDEST_MISSED = Duration.ofDays(7);

    private static final int MOST_MISSED = 1_000;

    private Ticks() {}

    /**
     * Returns the first tick that is not published. A tick before the start of this instance counts only from the time
     * that an earlier instance waited for. So a changed expression has no ticks in the past.
     */
    static Instant firstOpen(Recurring recurring, @Nullable Position position, Instant started) {
        if (position == null) return recurring.tickAfter(started);
        var from = position.next().isAfter(started) ? started : position.next().minusSeconds(1);
        return recurring.tickAfter(from.isAfter(position.last()) ? from : position.last());
    }

    /** Returns the first tick from {@code open} on that is to be published. {@code open} must be due. */
    static Instant afterDowntime(Recurring recurring, Instant open, Instant now) {
        if (!isSkipped(recurring, open, now)) return open;
        // Bisects, because years may have passed. The tick after low is skipped, and that after high is not.
        long low = open.getEpochSecond() - 1;
        long high = now.getEpochSecond();
        while (high - low > 1) {
            long middle = (low + high) / 2;
            if (isSkipped(recurring, recurring.tickAfter(Instant.ofEpochSecond(middle)), now)) low = middle;
            else high = middle;
        }
        return recurring.tickAfter(Instant.ofEpochSecond(high));
    }

    private static boolean isSkipped(Recurring recurring, Instant tick, Instant now) {
        int most = recurring.skipsMissed() || tick.isBefore(now.minus(OLDEST_MISSED)) ? 1 : MOST_MISSED;
        var later = tick;
        for (int i = 0; i < most && !later.isAfter(now); i++) later = recurring.tickAfter(later);
        return !later.isAfter(now);
    }

    /**
     * Returns a UUIDv7 with the time of the tick. Subscribers detect by it a tick that is published again after a
     * failover, also by another release. So it must never change.
     */
    static String id(URI source, String name, Instant tick) {
        var named = UUID.nameUUIDFromBytes((source + " " + name).getBytes(UTF_8));
        return new UUID(tick.toEpochMilli() << 16 | 0x7000, named.getLeastSignificantBits()).toString();
    }
}
