package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Set;

/** An event that lets a saga continue. */
sealed interface SagaEvent {

    /** The saga begins. */
    record Begun() implements SagaEvent {}

    /**
     * A participant has answered a command.
     *
     * @param hasWritten whether the participant says that its handler has changed something
     */
    record Replied(Sent to, Record reply, boolean hasWritten) implements SagaEvent {
        public Replied {
            requireNonNull(to, "to");
            requireNonNull(reply, "reply");
        }
    }

    /**
     * The {@link SagaTimeout} of a command has come back, behind the replies that waited before it.
     *
     * @param ranOutAt when the timeout ran out
     */
    record TimedOut(Sent sent, Instant ranOutAt) implements SagaEvent {
        public TimedOut {
            requireNonNull(sent, "sent");
            requireNonNull(ranOutAt, "ranOutAt");
        }
    }

    /**
     * An event has come for a waiting step.
     *
     * @param choice its index among the events of the step
     * @param position among the kept events
     */
    record Arrived(String step, int choice, Object event, long position) implements SagaEvent {}

    /** The {@link SagaTimeout} of a waiting step has come back. */
    record WaitRanOut(String step) implements SagaEvent {}

    /** The {@link SagaTimeout} of the whole saga has come back. */
    record DeadlinePassed() implements SagaEvent {}

    /**
     * A timer of the saga has run out.
     *
     * @param waiting the checked commands that are still in the outbox
     */
    record Woken(Set<Sent> waiting) implements SagaEvent {
        public Woken {
            waiting = Set.copyOf(waiting);
        }
    }

    /** A person asks to cancel the saga. */
    record Cancelled(String why) implements SagaEvent {
        public Cancelled {
            requireNonNull(why, "why");
        }
    }

    /** A person asks to retry the stuck step. */
    record Resumed() implements SagaEvent {}

    /** A person has resolved the stuck step. */
    record Skipped() implements SagaEvent {}

    /** A person asks to send the current commands again. */
    record SentAgain() implements SagaEvent {}

    /**
     * A command that was sent.
     *
     * @param attempt counts the commands of one step, also those that undo it
     * @param undoes whether it undoes the step
     */
    record Sent(String step, int attempt, boolean undoes) {
        public Sent {
            requireNonNull(step, "step");
        }
    }
}
