package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.saga.StepPhase;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The progress of one step of one instance. Immutable. */
sealed interface StepState {

    String name();

    StepPhase phase();

    History history();

    /**
     * The commands of one step so far.
     *
     * @param commands how many were sent, to do the step and to undo it
     * @param unanswered how many of the last ones had no answer
     * @param round how often a person restarted the compensation; in a new round the participant does not repeat its
     *     old answer
     * @param uncertain whether a command without an answer may have taken effect
     * @param done whether the participant has confirmed the step; a later answer that there is nothing to undo is then
     *     an error
     * @param refused whether the saga has applied a refusal of the step
     */
    record History(int commands, int unanswered, int round, boolean uncertain, boolean done, boolean refused) {

        static final History NONE = new History(0, 0, 0, false, false, false);

        History sent() {
            return new History(commands + 1, unanswered, round, uncertain, done, refused);
        }

        History answered() {
            return new History(commands, 0, round, uncertain, done, refused);
        }

        /** A person has found that none of the commands took effect. */
        History withoutEffect() {
            return new History(commands, 0, round, false, done, refused);
        }

        History confirmed() {
            return new History(commands, 0, round, uncertain, true, refused);
        }

        History withRefusal() {
            return new History(commands, 0, round, uncertain, done, true);
        }

        /** Returns whether the state lacks the step's reply, which a compensation may need. */
        boolean lacksReply() {
            return !done && !refused;
        }

        History refusedToUndo() {
            return new History(commands, 0, round + 1, uncertain, done, refused);
        }
    }

    /** A step that has ended. */
    record Settled(String name, StepPhase phase, History history) implements StepState {}

    /**
     * A step with a command under way.
     *
     * @param undoes whether the command undoes the step
     */
    record Active(String name, boolean undoes, History history, Instant sentAt, Waiting waiting) implements StepState {

        @Override
        public StepPhase phase() {
            return undoes ? StepPhase.COMPENSATING : StepPhase.RUNNING;
        }

        SagaEvent.Sent command() {
            return new SagaEvent.Sent(name, history.commands(), undoes);
        }

        boolean isDue(Instant now) {
            var until = waiting.until();
            return until != null && !until.isAfter(now);
        }

        boolean isStuck() {
            return waiting instanceof Waiting.Person;
        }

        Active with(History other) {
            return new Active(name, undoes, other, sentAt, waiting);
        }

        Active waitingFor(Waiting other) {
            return new Active(name, undoes, history, sentAt, other);
        }

        /** Counts the last command as unanswered. If it does the step, it may have taken effect. */
        Active unanswered() {
            var after = new History(
                    history.commands(),
                    history.unanswered() + 1,
                    history.round(),
                    history.uncertain() || !undoes,
                    history.done(),
                    history.refused());
            return new Active(name, undoes, after, sentAt, waiting);
        }

        Settled settled(StepPhase phase) {
            return new Settled(name, phase, phase == StepPhase.DONE ? history.confirmed() : history.answered());
        }
    }

    /**
     * A step that waits for an event or a time.
     *
     * @param wakeAt the end of the wait; after a reminder, when that message counts as lost. Null for never
     * @param reminders how often the saga has sent itself the timeout
     */
    record Awaiting(
            String name,
            boolean isForEvent,
            Instant since,
            @Nullable Instant wakeAt,
            int reminders) implements StepState {

        private static final String EVENT = "EVENT";
        private static final String TIME = "TIME";

        static boolean isIn(KeptProgress.Step kept) {
            return isForEventIn(kept) || TIME.equals(kept.waitingFor());
        }

        static boolean isForEventIn(KeptProgress.Step kept) {
            return EVENT.equals(kept.waitingFor());
        }

        @Override
        public StepPhase phase() {
            return StepPhase.RUNNING;
        }

        @Override
        public History history() {
            return new History(0, reminders, 0, false, false, false);
        }

        boolean isDue(Instant now) {
            return wakeAt != null && !wakeAt.isAfter(now);
        }
    }

    /** Returns when the step continues without a message, or null for never. */
    default @Nullable Instant due() {
        return switch (this) {
            case Settled settled -> null;
            case Active active -> active.waiting().until();
            case Awaiting wait -> wait.wakeAt();
        };
    }

    /** Returns the state as the store keeps it. */
    default KeptProgress.Step kept() {
        return switch (this) {
            case Settled settled -> kept(null, null, null, false);
            case Awaiting wait ->
                kept(wait.since(), wait.isForEvent() ? Awaiting.EVENT : Awaiting.TIME, wait.wakeAt(), false);
            case Active active -> {
                var waiting = active.waiting();
                yield switch (waiting) {
                    case Waiting.Departure departure -> kept(active.sentAt(), "DEPARTURE", waiting.until(), false);
                    case Waiting.Reply reply -> kept(active.sentAt(), "REPLY", waiting.until(), reply.extended());
                    case Waiting.Reminder reminder ->
                        kept(active.sentAt(), "REMINDER", waiting.until(), reminder.extended());
                    case Waiting.NextAttempt next -> kept(active.sentAt(), "NEXT_ATTEMPT", waiting.until(), false);
                    case Waiting.Person person -> kept(active.sentAt(), "PERSON", null, false);
                };
            }
        };
    }

    private KeptProgress.Step kept(
            @Nullable Instant sentAt, @Nullable String waitingFor, @Nullable Instant wakeAt, boolean extended) {
        var history = history();
        return new KeptProgress.Step(
                name(),
                phase().name(),
                history.commands(),
                history.unanswered(),
                history.round(),
                history.uncertain(),
                history.done(),
                history.refused(),
                sentAt,
                waitingFor,
                wakeAt,
                extended);
    }

    /** @throws IllegalArgumentException if a later version wrote a phase or a wait that this one does not know */
    static StepState of(KeptProgress.Step kept) {
        var history = new History(
                kept.commands(), kept.unanswered(), kept.round(), kept.uncertain(), kept.done(), kept.refused());
        var phase = StepPhase.valueOf(kept.phase());
        if (phase != StepPhase.RUNNING && phase != StepPhase.COMPENSATING)
            return new Settled(kept.name(), phase, history);
        var sentAt = requireNonNullElse(kept.sentAt(), Instant.EPOCH);
        if (Awaiting.isIn(kept))
            return new Awaiting(kept.name(), Awaiting.isForEventIn(kept), sentAt, kept.wakeAt(), kept.unanswered());
        return new Active(kept.name(), phase == StepPhase.COMPENSATING, history, sentAt, waiting(kept));
    }

    private static Waiting waiting(KeptProgress.Step kept) {
        var until = kept.wakeAt();
        if (until == null) return new Waiting.Person();
        return switch (requireNonNullElse(kept.waitingFor(), "")) {
            case "DEPARTURE" -> new Waiting.Departure(until);
            case "REPLY" -> new Waiting.Reply(until, kept.extended());
            case "REMINDER" -> new Waiting.Reminder(until, kept.extended());
            case "NEXT_ATTEMPT" -> new Waiting.NextAttempt(until);
            default -> throw new IllegalArgumentException("unknown wait " + kept.waitingFor());
        };
    }
}
