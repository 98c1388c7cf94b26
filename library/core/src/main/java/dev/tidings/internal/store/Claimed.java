package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A message that only the holder of this claim may handle, until its lease ends. After another claim of the message,
 * this one has no effect.
 *
 * @param token distinguishes the claims of a message
 * @param attempts how many attempts have begun, including this one
 * @param deaths how many earlier attempts since the last failure never ended, perhaps because the message ended their
 *     process
 * @param handled whether another copy took effect before the claim
 * @param awaitingVersion how long the message has waited for another version of the application; null if it does not
 * @param isOverdue whether it has stopped waiting for a predecessor that has not come
 * @param isReplayed whether a person has replayed it
 */
public record Claimed(
        long id,
        long token,
        UnhandledMessage message,
        int attempts,
        int deaths,
        boolean handled,
        @Nullable Duration awaitingVersion,
        boolean isOverdue,
        boolean isReplayed) {

    public Claimed {
        requireNonNull(message, "message");
    }

    public Claimed(
            long id,
            long token,
            UnhandledMessage message,
            int attempts,
            int deaths,
            boolean handled,
            @Nullable Duration awaitingVersion) {
        this(id, token, message, attempts, deaths, handled, awaitingVersion, false, false);
    }

    /** Returns whether this is the first attempt at a linked event that has only waited for its predecessor. */
    public boolean isFollower() {
        return attempts == 1 && message.place().stamp() > 0;
    }

    /** Returns whether the message may have ended a process. */
    public boolean suspectedPoison() {
        return deaths > 0;
    }
}
