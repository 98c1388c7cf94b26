package dev.tidings.internal.publish;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoField;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Creates ids that sort by time: UUIDs of version 7 (<a href="https://www.rfc-editor.org/rfc/rfc9562">RFC 9562</a>). The
 * 12 bits below the millisecond hold its fraction (method 3), and count up while the clock does not. Thread-safe.
 */
public final class TimeOrderedIds {

    private static final int COUNTER_BITS = 12;
    private static final long VERSION_7 = 0x7000L;
    private static final long VARIANT = 0x8000_0000_0000_0000L;

    private final InstantSource time;
    private final RandomGenerator random;

    /** Milliseconds and counter in one number, so that one atomic step moves both. */
    private final AtomicLong last = new AtomicLong();

    public TimeOrderedIds(InstantSource time, RandomGenerator random) {
        this.time = time;
        this.random = random;
    }

    /**
     * Returns an id that is greater than all earlier ones of this instance, in the order of {@link UUID#compareTo} and
     * of PostgreSQL.
     */
    public UUID next() {
        return next(time.instant());
    }

    /** Returns the next id. {@link #timeOf} finds this microsecond in it, unless an earlier id has a later one. */
    UUID next(Instant time) {
        long now = tickOf(time);
        return idOf(last.updateAndGet(before -> Math.max(before + 1, now)));
    }

    /** Returns an id for a time in the future. Other ids stay as they are. */
    UUID at(Instant time) {
        return idOf(tickOf(time));
    }

    private static long tickOf(Instant time) {
        long micros = time.get(ChronoField.MICRO_OF_SECOND) % 1_000;
        return time.toEpochMilli() << COUNTER_BITS | Math.ceilDiv(micros << COUNTER_BITS, 1_000);
    }

    private UUID idOf(long tick) {
        long high = (tick >>> COUNTER_BITS) << 16 | VERSION_7 | (tick & 0xfff);
        long low = VARIANT | random.nextLong() >>> 2;
        return new UUID(high, low);
    }

    /**
     * Returns the time in a UUIDv7, to the microsecond; null for other ids. The inbox stores the result, so it must never
     * change.
     */
    public static @Nullable Instant timeOf(String id) {
        if (id.length() != 36 || id.charAt(14) != '7') return null;
        try {
            long high = UUID.fromString(id).getMostSignificantBits();
            long micros = ((high & 0xfff) * 1_000) >>> COUNTER_BITS;
            // A set first bit means a year after 6429, up to years that no message can have.
            return high < 0 ? null : Instant.ofEpochMilli(high >>> 16).plusNanos(micros * 1_000);
        } catch (IllegalArgumentException notAUuid) {
            return null;
        }
    }
}
