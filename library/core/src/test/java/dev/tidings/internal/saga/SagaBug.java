package dev.tidings.internal.saga;

import dev.tidings.internal.store.Answers.Entry;
import dev.tidings.saga.SagaStatus;

/** Bugs that tests plant around a saga, to see whether {@link Interleavings} finds them. */
enum SagaBug {
    NONE,

    /** A reply counts for the current attempt, even if it answers an earlier one. */
    REPLY_OF_ANOTHER_ATTEMPT {
        @Override
        SagaEvent cause(SagaInstance<?> saga, SagaEvent sound) {
            return sound instanceof SagaEvent.Replied(var to, var reply, var hasWritten)
                    ? new SagaEvent.Replied(asItIsNow(saga, to), reply, hasWritten)
                    : sound;
        }
    },

    /** A timeout counts for the current attempt, even if it belongs to an earlier one. */
    TIMEOUT_OF_ANOTHER_ATTEMPT {
        @Override
        SagaEvent cause(SagaInstance<?> saga, SagaEvent sound) {
            return sound instanceof SagaEvent.TimedOut(var sent, var at)
                    ? new SagaEvent.TimedOut(asItIsNow(saga, sent), at)
                    : sound;
        }

        @Override
        <S> SagaInstance<S> before(SagaInstance<S> saga, SagaEvent cause) {
            return cause instanceof SagaEvent.TimedOut
                    ? Instances.withSteps(saga, saga.deadline(), SagaBug::awaitingItsTimeout)
                    : saga;
        }
    },

    /** Steps are undone in forward order. */
    COMPENSATES_FORWARDS {
        @Override
        boolean goesBackwards(SagaInstance<?> saga) {
            return saga.status() == SagaStatus.COMPENSATING;
        }
    },

    /** A step counts as undone as soon as its compensation is sent. */
    COMPENSATION_NOT_AWAITED {
        @Override
        boolean takesCompensationAsDone() {
            return true;
        }
    },

    /** A step without an answer counts as refused. */
    TIMED_OUT_IS_REFUSED {
        @Override
        SagaEvent cause(SagaInstance<?> saga, SagaEvent sound) {
            return sound instanceof SagaEvent.TimedOut(var sent, var at) && !sent.undoes()
                    ? new SagaEvent.Replied(sent, new Trip.No(), false)
                    : sound;
        }
    },

    /** A participant carries out a command after its compensation. */
    LATE_COMMAND_NOT_REFUSED {
        @Override
        Entry entry(Entry sound, boolean undoes) {
            return undoes ? sound : new Entry(false, sound.done(), null, 0);
        }
    },

    /** A participant carries out a repeated command again. */
    ANSWER_NOT_KEPT {
        @Override
        Entry entry(Entry sound, boolean undoes) {
            return undoes ? sound : new Entry(false, null, sound.undone(), sound.round());
        }
    },

    /** A compensation does not wait for its uncommitted command, and finds nothing to undo. */
    COMPENSATION_BLIND_FOR_ITS_COMMAND {
        @Override
        Entry entry(Entry sound, boolean undoes) {
            return undoes ? new Entry(false, null, sound.undone(), sound.round()) : sound;
        }
    },

    /** A compensation runs although its saga has made it without the reply, as in preview 6. */
    UNDONE_WITH_THE_EARLIER_STATE {
        @Override
        boolean lacksReply(boolean sound) {
            return false;
        }
    },

    /** A refusal counts as proof that nothing was written, as in preview 6. */
    REFUSAL_NOT_UNDONE {
        @Override
        boolean hasWritten(boolean sound) {
            return false;
        }
    },

    /** Two transactions read a saga before either has written it. */
    NO_LOCK_AND_NO_REVISION {
        @Override
        boolean readsWithoutLock() {
            return true;
        }
    };

    SagaEvent cause(SagaInstance<?> saga, SagaEvent sound) {
        return sound;
    }

    <S> SagaInstance<S> before(SagaInstance<S> saga, SagaEvent cause) {
        return saga;
    }

    Entry entry(Entry sound, boolean undoes) {
        return sound;
    }

    boolean lacksReply(boolean sound) {
        return sound;
    }

    boolean hasWritten(boolean sound) {
        return sound;
    }

    boolean goesBackwards(SagaInstance<?> saga) {
        return false;
    }

    boolean takesCompensationAsDone() {
        return false;
    }

    boolean readsWithoutLock() {
        return false;
    }

    private static SagaEvent.Sent asItIsNow(SagaInstance<?> saga, SagaEvent.Sent sent) {
        var step = saga.steps().get(sent.step());
        return step instanceof StepState.Active active ? active.command() : sent;
    }

    private static StepState awaitingItsTimeout(StepState step) {
        return step instanceof StepState.Active active
                ? active.waitingFor(new Waiting.Reminder(Instances.LATER, false))
                : step;
    }
}
