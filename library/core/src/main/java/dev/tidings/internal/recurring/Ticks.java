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

    /** Covers a restart or a failover, and bounds the messages that follow it. */
    static final Duration GRACE = Duration.ofMinutes(10);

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

    /** Returns the first tick from {@code open} on that is within the grace, or else the newest one that is due. */
    static Instant afterDowntime(Recurring recurring, Instant open, Instant now) {
        var limit = now.minus(GRACE);
        if (open.isAfter(limit)) return open;
        var recent = recurring.tickAfter(limit);
        if (!recent.isAfter(now)) return recent;
        // Bisects, because years may have passed. A due tick follows low, and none follows high.
        long low = open.getEpochSecond() - 1;
        long high = now.getEpochSecond();
        while (high - low > 1) {
            long middle = (low + high) / 2;
            if (recurring.tickAfter(Instant.ofEpochSecond(middle)).isAfter(now)) high = middle;
            else low = middle;
        }
        return Instant.ofEpochSecond(high);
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
