package dev.tidings.internal.saga;

import dev.tidings.Command;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An effect of a transition, carried out in its transaction. */
sealed interface Effect {

    /**
     * Sends a command to a participant.
     *
     * @param lacksReply whether it withdraws a step whose reply the saga lacks
     */
    record Send(SagaEvent.Sent sent, int round, boolean lacksReply, Command<?> command) implements Effect {}

    /** Publishes an event. */
    record Publish(Record event) implements Effect {}

    /** Sends the timeout of a command to the saga itself, behind the waiting replies. */
    record Remind(SagaEvent.Sent sent) implements Effect {}

    /** Sends the deadline to the saga itself, behind the waiting replies. */
    record RemindOfDeadline() implements Effect {}

    /** An effect of a waiting step. */
    sealed interface OfWait extends Effect {}

    /** Lets events find the saga. */
    record OpenWait(
            Node.WaitStep<?> step,
            @Nullable Object key,
            @Nullable Instant until) implements OfWait {}

    /** @param counted the position of the event that has ended the wait; 0 for none */
    record CloseWait(String step, long counted) implements OfWait {}

    /** Lets the log show the events of a step that the saga will never reach. */
    record MissWait(Node.WaitStep<?> step, Supplier<@Nullable Object> key) implements OfWait {}

    /** Asks the saga to look at the kept events of a step. */
    record LookAtEvents(String step) implements OfWait {}

    /** Sends the end of a wait, or the deadline, to the saga itself, behind the waiting events. */
    record RemindOfWait(Node.WaitStep<?> step, SagaTimeout timeout) implements OfWait {}
}
