package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The work in one store that waits for a person. Cheap to read, so that health checks can ask often.
 *
 * @param stuckSagas sagas with status STUCK, by name
 * @param failingSagas sagas that failed to continue at least {@value #FAILURES} times in a row, by name
 * @param deadLetters dead letters, by queue
 * @param heldRows rows of the outbox that cannot leave, by type and reason, without rows that only wait behind these
 */
public record Attention(
        List<Count> stuckSagas, List<Count> failingSagas, List<Count> deadLetters, List<Count> heldRows) {

    /** A store counts at most this many of each kind, to limit the cost. */
    public static final int BOUND = 1000;

    /** A saga with fewer failures in a row may still recover by itself. */
    public static final int FAILURES = 3;

    /** Nothing waits for a person. */
    public static final Attention NONE = new Attention(List.of(), List.of(), List.of(), List.of());

    public Attention {
        stuckSagas = List.copyOf(stuckSagas);
        failingSagas = List.copyOf(failingSagas);
        deadLetters = List.copyOf(deadLetters);
        heldRows = List.copyOf(heldRows);
    }

    /** Returns whether nothing waits for a person. */
    public boolean isNone() {
        return equals(NONE);
    }

    /**
     * The number of items with the same name and reason.
     *
     * @param what the saga's name, the queue, or the type of the rows
     * @param why the reason of held rows; empty for the others
     * @param count exact if the kind has fewer than {@value #BOUND} items in all, otherwise a minimum
     */
    public record Count(String what, String why, long count) implements Comparable<Count> {

        public Count {
            requireNonNull(what, "what");
            requireNonNull(why, "why");
        }

        /** Orders by count, the largest first, then by name. */
        @Override
        public int compareTo(Count other) {
            int byCount = Long.compare(other.count, count);
            if (byCount != 0) return byCount;
            int byName = what.compareTo(other.what);
            return byName != 0 ? byName : why.compareTo(other.why);
        }
    }
}
