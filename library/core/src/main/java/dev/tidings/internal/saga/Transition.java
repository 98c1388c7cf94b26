package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.handler.NothingToUndo;
import dev.tidings.internal.saga.Node.CommandStep;
import dev.tidings.internal.saga.SagaEvent.Sent;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.StepPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Applies one event to one instance. Each method returns whether the event changes anything; an event that comes late
 * or twice does not. Used once, by one thread.
 */
final class Transition<S extends Record> {

    /** If a timeout took longer than this to come back, replies did too. The participant may have answered. */
    static final Duration STANDSTILL = Duration.ofSeconds(1);

    /** A reminder that has not come back by then is lost, and is sent again. */
    static final Duration REMINDER_LOST = Duration.ofMinutes(10);

    /** Each look for a command in the outbox costs a write, even while the broker is down. */
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(30);

    private final SagaDefinition<S> saga;
    private final Instant now;
    private final RandomGenerator random;
    private final Draft<S> draft;
    private final ForwardWalker<S> forward;
    private final BackwardWalker<S> backward;
    private final WaitTransition<S> waits;

    Transition(Draft<S> draft, Instant now, RandomGenerator random) {
        this.saga = draft.saga();
        this.now = now;
        this.random = random;
        this.draft = draft;
        this.forward = new ForwardWalker<>(draft);
        this.backward = new BackwardWalker<>(draft);
        this.waits = new WaitTransition<>(draft, now);
    }

    boolean apply(SagaEvent event) throws Exception {
        return switch (event) {
            case SagaEvent.Begun() -> {
                forward.walk();
                yield true;
            }
            case SagaEvent.Replied replied -> replied(replied);
            case SagaEvent.TimedOut(var sent, var ranOutAt) -> timedOut(sent, ranOutAt);
            case SagaEvent.Arrived arrived -> waits.arrived(arrived);
            case SagaEvent.WaitRanOut(var step) -> waits.ranOut(step);
            case SagaEvent.DeadlinePassed() -> {
                boolean ranOut = waits.ranOutBeforeDeadline();
                yield turned("its deadline has passed") || ranOut;
            }
            case SagaEvent.Woken(var waiting) -> woken(waiting);
            case SagaEvent.Cancelled(var why) -> {
                draft.cancelled();
                yield turned("cancelled: " + why);
            }
            case SagaEvent.Resumed() -> resumed();
            case SagaEvent.Skipped() -> skipped();
            case SagaEvent.SentAgain() -> sentAgain();
        };
    }

    private boolean replied(SagaEvent.Replied event) throws Exception {
        var to = event.to();
        var step = saga.commandStep(to.step());
        var active = awaiting(to);
        if (active != null) return to.undoes() ? undone(step, active, event.reply()) : answered(step, active, event);
        var undoing = awaiting(new Sent(to.step(), to.attempt(), true));
        if (undoing == null || !undoing.history().lacksReply()) return false;
        answeredLate(step, undoing, event);
        return true;
    }

    private boolean answered(CommandStep<S, ?> step, Active active, SagaEvent.Replied event) throws Exception {
        var outcome = step.step().outcomeOf(draft.state(), event.reply());
        if (outcome instanceof Outcome.Fail && isStuckOnRefusal(active)) return false; // the same answer again
        draft.state(outcome.state());
        draft.status(SagaStatus.RUNNING); // a late reply frees a saga that is stuck
        switch (outcome) {
            case Outcome.Proceed<S> proceed -> {
                draft.put(active.settled(StepPhase.DONE));
                forward.walk();
            }
            case Outcome.Fail<S>(var after, var why) -> refused(step, active, isHalfDone(step, event), why);
        }
        return true;
    }

    /** The participant has undone nothing, and has sent the step's reply in place of one to the compensation. */
    private void answeredLate(CommandStep<S, ?> step, Active undoing, SagaEvent.Replied event) throws Exception {
        var outcome = step.step().outcomeOf(draft.state(), event.reply());
        var history = undoing.history();
        draft.state(outcome.state());
        draft.status(SagaStatus.COMPENSATING);
        if (outcome instanceof Outcome.Proceed) {
            draft.send(step, true, history.confirmed());
        } else if (isHalfDone(step, event)) {
            draft.send(step, true, history.withRefusal());
        } else {
            draft.put(undoing.with(history.withRefusal()).settled(StepPhase.REFUSED));
            backward.walk();
        }
    }

    private static boolean isHalfDone(CommandStep<?, ?> step, SagaEvent.Replied refusal) {
        return refusal.hasWritten() && step.step().undoesRefusals();
    }

    /** An earlier command may have taken effect, even if this one was refused. */
    private void refused(CommandStep<S, ?> step, Active active, boolean isHalfDone, String why) throws Exception {
        var history = active.history();
        var otherwise = step.step().otherwise();
        if (history.uncertain() && history.commands() > 1 && needsCertainty(step)) {
            draft.stuck(
                    active,
                    history.answered(),
                    step.name() + " may have taken effect, but its repetition was refused: " + why
                            + ". If it took effect, skip it. Resume only if it did not");
        } else if (isHalfDone && otherwise != null) {
            draft.send(step, true, history.withRefusal());
            draft.state(otherwise.apply(draft.state()));
        } else {
            var phase = history.uncertain() || isHalfDone ? StepPhase.UNKNOWN : StepPhase.REFUSED;
            failed(step, active.with(history.withRefusal()), phase, why);
        }
    }

    private static boolean isStuckOnRefusal(Active active) {
        return active.isStuck() && !active.undoes() && active.history().unanswered() == 0;
    }

    /** Returns whether a failure would undo the other steps, while the effect of this one stays. */
    private static boolean needsCertainty(CommandStep<?, ?> step) {
        return Draft.isIrreversible(step) && step.step().otherwise() == null;
    }

    /** Continues without the step if the definition says how. Otherwise compensates the saga. */
    private void failed(CommandStep<S, ?> step, Active active, StepPhase phase, String why) throws Exception {
        draft.put(active.settled(phase));
        var otherwise = step.step().otherwise();
        if (otherwise == null) {
            backward.turn(why);
        } else {
            draft.state(otherwise.apply(draft.state()));
            forward.walk();
        }
    }

    private boolean undone(CommandStep<S, ?> step, Active active, Record reply) throws Exception {
        var history = active.history();
        if (reply instanceof NothingToUndo) {
            if (!history.done()) return compensated(active, draft.state());
            return draft.stuck(active, history, active.name() + " was done, but its participant has no record of it");
        }
        var outcome = requireNonNull(step.step().compensation()).outcomeOf(draft.state(), reply);
        return switch (outcome) {
            case Outcome.Proceed<S>(var after) -> compensated(active, after);
            case Outcome.Fail<S>(var after, var why) -> {
                draft.state(after);
                yield draft.stuck(active, history.refusedToUndo(), why);
            }
        };
    }

    private boolean compensated(Active active, S after) throws Exception {
        draft.state(after);
        draft.put(active.settled(StepPhase.COMPENSATED));
        draft.status(statusOf(active)); // a late reply frees a saga that is stuck
        if (draft.status() == SagaStatus.RUNNING) forward.walk();
        else backward.walk();
        return true;
    }

    /** A running saga undoes a step that is half done, before it goes on without that step. */
    private SagaStatus statusOf(Active active) {
        boolean goesOn = !active.undoes() || (active.history().refused() && !draft.hasTurned());
        return goesOn ? SagaStatus.RUNNING : SagaStatus.COMPENSATING;
    }

    private boolean timedOut(Sent sent, Instant ranOutAt) throws Exception {
        var active = awaiting(sent);
        if (active == null || !(active.waiting() instanceof Waiting.Reminder(var until, var extended))) return false;
        var step = saga.commandStep(sent.step());
        var patience = Draft.patience(step, sent.undoes());
        if (!extended && Duration.between(ranOutAt, now).compareTo(STANDSTILL) > 0) {
            draft.put(active.waitingFor(new Waiting.Reply(now.plus(patience.timeout()), true)));
            return true;
        }
        var unanswered = active.unanswered();
        var history = unanswered.history();
        var wait = patience.retry().after(history.unanswered(), random);
        if (wait.isPresent()) {
            if (wait.get().isZero()) draft.send(step, sent.undoes(), history);
            else draft.put(unanswered.waitingFor(new Waiting.NextAttempt(now.plus(wait.get()))));
            return true;
        }
        var why = step.name() + (sent.undoes() ? " could not be undone" : "") + ": no answer to "
                + times(history.unanswered());
        if (sent.undoes() || needsCertainty(step)) return draft.stuck(active, history, why);
        failed(step, unanswered, StepPhase.UNKNOWN, why);
        return true;
    }

    private static String times(int commands) {
        return commands == 1 ? "one attempt" : commands + " attempts";
    }

    private boolean turned(String why) throws Exception {
        if (draft.status() != SagaStatus.RUNNING || draft.isPastReturn()) return false;
        backward.turn(why);
        return true;
    }

    /** @param waiting commands that are still in the outbox */
    private boolean woken(Set<Sent> waiting) {
        boolean changed = waits.woken();
        for (var step : saga.commandSteps().toList()) {
            var active = draft.active(step);
            if (active == null || !active.isDue(now)) continue;
            changed = true;
            woken(step, active, waiting.contains(active.command()));
        }
        return deadlineWoken() || changed;
    }

    private void woken(CommandStep<S, ?> step, Active active, boolean isInOutbox) {
        switch (active.waiting()) {
            case Waiting.Departure departure -> draft.put(afterLook(step, active, isInOutbox, now));
            case Waiting.Reply(var until, var extended) -> remind(active, extended);
            case Waiting.Reminder(var until, var extended) -> remind(active, extended);
            case Waiting.NextAttempt next -> draft.send(step, active.undoes(), active.history());
            case Waiting.Person person -> {} // never due
        }
    }

    private void remind(Active active, boolean extended) {
        draft.put(active.waitingFor(new Waiting.Reminder(now.plus(REMINDER_LOST), extended)));
        draft.add(new Effect.Remind(active.command()));
    }

    /** Begins the timeout of a command that has left the outbox. Otherwise plans the next look. */
    static Active afterLook(CommandStep<?, ?> step, Active active, boolean isInOutbox, Instant now) {
        if (isInOutbox) return active.waitingFor(new Waiting.Departure(now.plus(nextLook(active, now))));
        var timeout = Draft.patience(step, active.undoes()).timeout();
        return active.waitingFor(new Waiting.Reply(now.plus(timeout), false));
    }

    /** As long as the command has waited so far, from 1 s to 30 s. */
    private static Duration nextLook(Active active, Instant now) {
        var waited = Duration.between(active.sentAt(), now);
        if (waited.compareTo(Draft.FIRST_LOOK) < 0) return Draft.FIRST_LOOK;
        return waited.compareTo(LONGEST_LOOK) < 0 ? waited : LONGEST_LOOK;
    }

    private boolean deadlineWoken() {
        var deadline = draft.deadline();
        if (deadline == null || deadline.isAfter(now)) return false;
        boolean matters = draft.status() == SagaStatus.RUNNING && !draft.isPastReturn();
        draft.deadline(matters ? now.plus(REMINDER_LOST) : null);
        if (matters && !waits.remindedOfDeadline(deadline)) draft.add(new Effect.RemindOfDeadline());
        return true;
    }

    private boolean resumed() {
        if (draft.status() != SagaStatus.STUCK) return false;
        var step = stuckStep();
        var active = requireNonNull(draft.active(step));
        var history = isStuckOnRefusal(active)
                ? active.history().withoutEffect()
                : active.history().answered();
        draft.status(statusOf(active));
        draft.send(step, active.undoes(), history);
        return true;
    }

    private boolean skipped() throws Exception {
        if (draft.status() != SagaStatus.STUCK) return false;
        var active = requireNonNull(draft.active(stuckStep()));
        if (active.undoes()) return compensated(active, draft.state());
        draft.put(active.settled(StepPhase.DONE));
        draft.status(SagaStatus.RUNNING);
        forward.walk();
        return true;
    }

    private boolean sentAgain() {
        if (draft.status() == SagaStatus.STUCK) return false;
        boolean any = waits.sentAgain();
        for (var step : saga.commandSteps().toList()) {
            var active = draft.active(step);
            if (active == null) continue;
            any = true;
            draft.send(step, active.undoes(), active.unanswered().history());
        }
        return any;
    }

    private CommandStep<S, ?> stuckStep() {
        return draft.actives()
                .max(Comparator.comparing(Active::isStuck))
                .map(active -> saga.commandStep(active.name()))
                .orElseThrow(() -> new IllegalStateException("stuck, and no step has a command under way"));
    }

    /** Returns the step that waits for the answer to this command, or null if none does any more. */
    private @Nullable Active awaiting(Sent sent) {
        var active = draft.active(saga.commandStep(sent.step()));
        return active != null && active.command().equals(sent) ? active : null;
    }
}
