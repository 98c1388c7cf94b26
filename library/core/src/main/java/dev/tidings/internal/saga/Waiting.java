package dev.tidings.internal.saga;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The reason why a step waits while its command is under way. */
sealed interface Waiting {

    /** Returns when the step continues without a message, or null for never. */
    @Nullable
    Instant until();

    /** The command is still in the outbox. Its timeout begins when it has left. */
    record Departure(Instant until) implements Waiting {}

    /** @param extended whether the timeout was extended once after a standstill */
    record Reply(Instant until, boolean extended) implements Waiting {}

    /**
     * The timeout is a message in the queue for replies: replies that wait there count first.
     *
     * @param until when that message counts as lost
     */
    record Reminder(Instant until, boolean extended) implements Waiting {}

    /** The time to send the command again. */
    record NextAttempt(Instant until) implements Waiting {}

    /** The saga is stuck: a late reply or a person frees it. */
    record Person() implements Waiting {
        @Override
        public @Nullable Instant until() {
            return null;
        }
    }
}
