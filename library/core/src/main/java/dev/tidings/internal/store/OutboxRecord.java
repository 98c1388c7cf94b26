package dev.tidings.internal.store;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A row of the outbox, for the relay.
 *
 * @param id rises within the lane
 * @param behind the id of the last held row before this one with the same subject; null if there is none
 * @param held whether it was held until now
 * @param attempts how many tries have failed
 * @param age the time since it was stored
 */
public record OutboxRecord(
        int lane, long id, PendingMessage pending, @Nullable Long behind, boolean held, int attempts, Duration age) {

    /** The key of a row. */
    public record Key(int lane, long id) {}

    public Key key() {
        return new Key(lane, id);
    }

    /** A row to hold, because it cannot leave now. */
    public record Held(Key key, Wait until, String reason) {}

    /** The end of a held row's wait. */
    public sealed interface Wait {

        /**
         * Waits for a delay. A row that was held for the same reason may be tried instead; this one then waits for its
         * turn. Counts an attempt.
         */
        record For(Duration delay) implements Wait {}

        /** Waits until the held row before it, of the same subject, has left. Counts no attempt. */
        record Behind() implements Wait {}

        /** Waits until a person decides. Other rows of its subject do not wait for it. */
        record ForAPerson() implements Wait {}
    }

    @Override
    public String toString() {
        return pending + " lane=" + lane + "/" + id;
    }
}
