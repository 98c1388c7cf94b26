package dev.tidings.operations.cause;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import org.jspecify.annotations.Nullable;

/**
 * A choice of dead letters: the conditions that a store knows, and a cause.
 *
 * @param cause a {@link CauseCode}, or null for any
 */
public record LetterFilter(
        UnhandledFilter conditions, @Nullable String cause) {

    public static final LetterFilter ALL = of(UnhandledFilter.ALL);

    /** @throws IllegalArgumentException if the cause is no code */
    public LetterFilter {
        if (cause != null) CauseCode.require(cause);
    }

    public static LetterFilter of(UnhandledFilter conditions) {
        return new LetterFilter(conditions, null);
    }

    public boolean hasCauseOf(DeadLetter letter) {
        return cause == null || CauseCode.of(letter).startsWith(cause);
    }
}
