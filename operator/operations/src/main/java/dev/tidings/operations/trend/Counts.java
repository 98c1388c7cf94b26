package dev.tidings.operations.trend;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The figures of some buckets of time.
 *
 * @param failed failed attempts
 * @param parked new dead letters
 * @param oldest the greatest age of a waiting message; null if it is unknown
 * @param reported the buckets in which an instance reported. Without any, all figures are unknown
 * @param partial the buckets in which another instance ran without reporting. With any, the figures are minimums
 */
public record Counts(
        long handled, long failed, long parked, @Nullable Duration oldest, int reported, int partial) {

    public static final Counts UNKNOWN = new Counts(0, 0, 0, null, 0, 0);

    public boolean isKnown() {
        return reported > 0;
    }

    public Counts plus(Counts other) {
        return new Counts(
                handled + other.handled,
                failed + other.failed,
                parked + other.parked,
                olderOf(other),
                reported + other.reported,
                partial + other.partial);
    }

    /** A zero must not hide that messages of an unknown age have waited. */
    private @Nullable Duration olderOf(Counts other) {
        if (!isKnown() || other.oldestMillis() > oldestMillis()) return other.oldest;
        return oldestMillis() == 0 && other.isKnown() && other.oldest == null ? null : oldest;
    }

    long oldestMillis() {
        return oldest == null ? 0 : oldest.toMillis();
    }

    /** Returns whether three quarters of the period have complete counts, which is enough to compare. */
    boolean covers(Period period) {
        return (reported - partial) * 4 >= period.buckets() * 3;
    }
}
