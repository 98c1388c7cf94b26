package dev.tidings.operations.flow;

import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The things that wait at one place.
 *
 * @param isMinimum whether there may be more, because a count stopped. A minimum of 0 means that the number is unknown
 * @param oldest null if nothing waits, or if the age is unknown
 */
public record Waiting(
        long count, boolean isMinimum, @Nullable Duration oldest) {

    public static final Waiting NONE = new Waiting(0, false, null);
    public static final Waiting UNKNOWN = new Waiting(0, true, null);

    public boolean isUnknown() {
        return count == 0 && isMinimum;
    }

    public static Waiting sum(Stream<Waiting> all) {
        return all.reduce(NONE, Waiting::plus);
    }

    public Waiting plus(Waiting other) {
        return new Waiting(count + other.count, isMinimum || other.isMinimum, longer(oldest, other.oldest));
    }

    private static @Nullable Duration longer(@Nullable Duration one, @Nullable Duration other) {
        if (one == null || other == null) return one == null ? other : one;
        return one.compareTo(other) > 0 ? one : other;
    }
}
