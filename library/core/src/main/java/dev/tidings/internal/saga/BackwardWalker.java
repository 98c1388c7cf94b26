package dev.tidings.internal.saga;

import dev.tidings.internal.saga.Node.CommandStep;
import dev.tidings.internal.saga.Node.LocalStep;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.internal.saga.StepState.Settled;
import dev.tidings.saga.StepPhase;

/** Moves a saga backward: compensates its steps one after the other, the last first. Used once, by one thread. */
final class BackwardWalker<S extends Record> {

    private final Draft<S> draft;

    BackwardWalker(Draft<S> draft) {
        this.draft = draft;
    }

    /** Starts the compensation of a running saga. */
    void turn(String why) throws Exception {
        draft.compensating(why);
        for (var leaf : draft.saga().steps().leaves().toList())
            if (draft.step(leaf) instanceof Active other && !other.undoes())
                draft.put(other.settled(StepPhase.UNKNOWN)); // a parallel branch; its compensation asks for the reply
        draft.saga().waitSteps().forEach(this::giveUp);
        walk();
    }

    private void giveUp(Node.WaitStep<S> step) {
        var reached = draft.step(step);
        var key = step.key();
        var state = draft.state();
        if (reached instanceof StepState.Awaiting) draft.close(step, StepPhase.SKIPPED, 0);
        else if (reached == null && key != null) draft.add(new Effect.MissWait(step, () -> key.apply(state)));
    }

    /** Compensates the next step that has taken effect, or may have. Ends the saga if none is left. */
    void walk() throws Exception {
        if (draft.actives().findAny().isPresent()) return;
        for (var leaf : draft.saga().steps().leaves().toList().reversed()) {
            var reached = draft.step(leaf);
            if (!(reached instanceof Settled settled) || !mayHaveTakenEffect(settled)) continue;
            if (leaf instanceof CommandStep<S, ?> step && step.step().compensation() != null) {
                draft.send(step, true, settled.history());
                return;
            }
            if (leaf instanceof LocalStep<S> local && local.compensation() != null) {
                draft.make(local.name(), true, local.compensation());
                draft.settle(local, StepPhase.COMPENSATED);
            }
        }
        draft.compensated();
    }

    private static boolean mayHaveTakenEffect(Settled step) {
        return step.phase() == StepPhase.DONE || step.phase() == StepPhase.UNKNOWN;
    }
}
