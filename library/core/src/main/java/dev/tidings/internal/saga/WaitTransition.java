package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.saga.Node.WaitStep;
import dev.tidings.internal.saga.StepState.Awaiting;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.StepPhase;
import java.time.Instant;

/** The part of a {@link Transition} for waiting steps. Each method returns whether it changes anything. */
final class WaitTransition<S extends Record> {

    /** A timeout whose handling fails becomes a dead letter. So the pauses double, up to a week. */
    private static final int MOST_DOUBLINGS = 10;

    private final Draft<S> draft;
    private final Instant now;

    WaitTransition(Draft<S> draft, Instant now) {
        this.draft = draft;
        this.now = now;
    }

    boolean arrived(SagaEvent.Arrived arrived) throws Exception {
        var step = requireNonNull(draft.saga().waitStep(arrived.step()));
        if (!(draft.step(step) instanceof Awaiting)) return false;
        var choice = step.options().choices().get(arrived.choice());
        end(step, choice.outcome(draft.state(), arrived.event()), arrived.position());
        return true;
    }

    boolean ranOut(String name) throws Exception {
        var step = requireNonNull(draft.saga().waitStep(name));
        if (!(draft.step(step) instanceof Awaiting wait) || wait.reminders() == 0) return false;
        // A deployment may have removed the timeout since the wait began.
        if (step.options().isEndless()) draft.put(new Awaiting(name, true, wait.since(), null, 0));
        else end(step, requireNonNull(step.options().limit()).onTimeout().apply(draft.state()), 0);
        return true;
    }

    private void end(WaitStep<S> step, Outcome<S> outcome, long counted) throws Exception {
        draft.state(outcome.state());
        draft.close(step, outcome instanceof Outcome.Fail ? StepPhase.REFUSED : StepPhase.DONE, counted);
        if (outcome instanceof Outcome.Fail<S>(var state, var why)) {
            var otherwise = step.options().otherwise();
            if (otherwise == null) new BackwardWalker<>(draft).turn(why);
            else draft.state(otherwise.apply(state));
        }
        new ForwardWalker<>(draft).walk();
    }

    /** Sends the timeouts that are due. The next steps then run in the queue's threads, not in that of all timers. */
    boolean woken() {
        boolean any = false;
        for (var step : draft.saga().waitSteps()) {
            if (!(draft.step(step) instanceof Awaiting wait) || !wait.isDue(now)) continue;
            any = true;
            if (wait.reminders() == 0 && isAfterDeadline(requireNonNull(wait.wakeAt()))) {
                draft.put(new Awaiting(
                        wait.name(), wait.isForEvent(), wait.since(), now.plus(Transition.REMINDER_LOST), 0));
                continue;
            }
            var lost = Transition.REMINDER_LOST.multipliedBy(1L << Math.min(wait.reminders(), MOST_DOUBLINGS));
            draft.put(new Awaiting(wait.name(), wait.isForEvent(), wait.since(), now.plus(lost), wait.reminders() + 1));
            draft.add(new Effect.RemindOfWait(step, new SagaTimeout(false, requireNonNull(wait.wakeAt()))));
        }
        return any;
    }

    private boolean isAfterDeadline(Instant time) {
        var deadline = draft.deadline();
        return deadline != null && time.isAfter(deadline) && !draft.isPastReturn();
    }

    /** Ends the waits that ran out before the deadline. After an outage, their messages come in any order. */
    boolean ranOutBeforeDeadline() throws Exception {
        boolean any = false;
        if (!draft.isPastReturn()) for (var step : draft.saga().waitSteps()) any |= ranOut(step.name());
        return any;
    }

    /** Sends the deadline behind the waiting events, if the saga waits for one. */
    boolean remindedOfDeadline(Instant deadline) {
        for (var step : draft.saga().waitSteps()) {
            if (!step.isForEvent() || !(draft.step(step) instanceof Awaiting)) continue;
            draft.add(new Effect.RemindOfWait(step, new SagaTimeout(true, deadline)));
            return true;
        }
        return false;
    }

    /** Repeats the saga's messages to itself, which a person may have discarded. */
    boolean sentAgain() {
        boolean any = false;
        for (var step : draft.saga().waitSteps()) {
            if (!(draft.step(step) instanceof Awaiting wait)) continue;
            any = true;
            if (wait.reminders() > 0) draft.add(new Effect.RemindOfWait(step, new SagaTimeout(false, now)));
            else if (step.isForEvent()) draft.add(new Effect.LookAtEvents(step.name()));
        }
        return any;
    }
}
