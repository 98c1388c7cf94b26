package dev.tidings.internal.store;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one saga instance, as the store keeps it.
 *
 * <p>A store writes each component under its name. It ignores unknown names, and reads a missing one as null, 0 or
 * false. So versions of Tidings with different components read each other's rows.
 *
 * @param cancelled whether the saga ends as cancelled once it is compensated
 * @param deadline null if there is none, or it has passed
 * @param reason why the saga cannot complete; null while it can
 * @param stuckReason why the saga is stuck; null while it is not
 * @param steps the steps that the saga has reached, in this order
 */
public record KeptProgress(
        boolean cancelled,
        @Nullable Instant deadline,
        @Nullable String reason,
        @Nullable String stuckReason,
        List<Step> steps) {

    /** The progress of an instance that has reached no step. */
    public static final KeptProgress NONE = new KeptProgress(false, null, null, null, List.of());

    public KeptProgress {
        steps = steps == null ? List.of() : List.copyOf(steps);
    }

    /** Returns both reasons for people, or null if there is none. */
    public @Nullable String why() {
        if (reason == null || stuckReason == null) return reason == null ? stuckReason : reason;
        return reason + "; " + stuckReason;
    }

    /**
     * The progress of one step.
     *
     * @param phase the name of a {@link dev.tidings.saga.StepPhase}
     * @param commands how many commands were sent, to do the step and to undo it
     * @param unanswered how many of the last commands had no answer
     * @param round how often a person restarted the compensation
     * @param uncertain whether a command without an answer may have taken effect
     * @param done whether the participant has confirmed the step
     * @param refused whether the saga has applied a refusal of the step
     * @param sentAt when the last command was sent, or the wait began; null if neither is under way
     * @param waitingFor what the step waits for; null if it waits for nothing
     * @param wakeAt when the step continues without a message; null for never
     * @param extended whether the timeout was extended once after a standstill
     */
    public record Step(
            String name,
            String phase,
            int commands,
            int unanswered,
            int round,
            boolean uncertain,
            boolean done,
            boolean refused,
            @Nullable Instant sentAt,
            @Nullable String waitingFor,
            @Nullable Instant wakeAt,
            boolean extended) {}
}
