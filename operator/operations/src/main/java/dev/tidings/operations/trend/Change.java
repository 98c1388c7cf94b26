package dev.tidings.operations.trend;

import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a period beside those of the period before.
 *
 * @param queue empty for all queues of a service together
 * @param isReported whether an instance has reported in the last minutes
 */
public record Change(String queue, Period period, Counts now, Counts before, boolean isReported) {

    /** Fewer failed attempts, or a shorter wait, are noise. */
    private static final int FEW_FAILURES = 5;

    private static final long SHORT_WAIT_MILLIS = 60_000;

    static final Comparator<Change> WORST_FIRST = Comparator.comparing(
                    (Change each) -> each.direction() != Direction.WORSE)
            .thenComparingLong(each -> -each.now().parked())
            .thenComparingLong(each -> -each.now().failed())
            .thenComparing(Change::queue);

    /** The answer to "did it get worse?". Of several answers, the first in this order counts. */
    public enum Direction {
        WORSE,
        UNKNOWN,
        BETTER,
        STEADY;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Missing reports can hide failures, so they never make a period look better. */
    public Direction direction() {
        if (!before.covers(period)) return Direction.UNKNOWN;
        if (risen(now, before) != null) return Direction.WORSE;
        if (!now.covers(period) || !isReported) return Direction.UNKNOWN;
        return risen(before, now) == null ? Direction.STEADY : Direction.BETTER;
    }

    public boolean isKnown() {
        return now.isKnown() || before.isKnown();
    }

    public boolean hasTrouble() {
        return now.failed() + now.parked() > 0 || now.oldestMillis() >= SHORT_WAIT_MILLIS;
    }

    /** Returns the gravest figure that is clearly higher in the first counts; null if there is none. */
    static @Nullable Measure risen(Counts high, Counts low) {
        if (exceeds(high.parked(), low.parked(), 1)) return Measure.PARKED;
        if (exceeds(high.failed(), low.failed(), FEW_FAILURES)) return Measure.FAILED;
        return low.oldest() != null && exceeds(high.oldestMillis(), low.oldestMillis(), SHORT_WAIT_MILLIS)
                ? Measure.OLDEST
                : null;
    }

    private static boolean exceeds(long high, long low, long least) {
        return high - low >= Math.max(least, low / 2);
    }
}
