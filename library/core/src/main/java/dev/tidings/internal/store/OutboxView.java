package dev.tidings.internal.store;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of an outbox, for operators. Thread-safe. */
public interface OutboxView {

    /** Returns the current state. Counts the rows, so its cost grows with them. */
    Status status();

    /** Returns how many messages wait for the relay, at most the limit. */
    long waiting(long limit);

    /**
     * The state of the outbox.
     *
     * @param oldest the age of the oldest row that was not given up; null if there is none
     * @param held held rows by type and reason, the largest group first; at most a hundred groups
     * @param ownerless lanes that no relay holds
     */
    record Status(long pending, @Nullable Duration oldest, List<HeldBack> held, List<Integer> ownerless) {

        public Status {
            held = List.copyOf(held);
            ownerless = List.copyOf(ownerless);
        }
    }

    /**
     * Held rows of one type, with the same reason.
     *
     * @param givenUp whether the rows wait for a person. If not, the relay tries them again
     */
    record HeldBack(String type, String reason, long rows, boolean givenUp) {}
}
