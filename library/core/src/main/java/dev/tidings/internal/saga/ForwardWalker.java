package dev.tidings.internal.saga;

import dev.tidings.internal.saga.Node.CommandStep;
import dev.tidings.internal.saga.Node.LocalStep;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.internal.saga.StepState.History;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.StepPhase;

/** Moves a saga forward: begins each step that can begin. Used once, by one thread. */
final class ForwardWalker<S extends Record> {

    private final Draft<S> draft;

    ForwardWalker(Draft<S> draft) {
        this.draft = draft;
    }

    /**
     * Begins all steps that can begin, and completes the saga if all have ended. Does nothing unless the saga is
     * running.
     */
    void walk() throws Exception {
        if (draft.status() == SagaStatus.RUNNING && hasEnded(draft.saga().steps())) draft.complete();
    }

    /** Begins the next steps of a node. Returns whether the whole node has ended. */
    private boolean hasEnded(Node<S> node) throws Exception {
        return switch (node) {
            case Node.Sequence<S>(var nodes) -> {
                for (var each : nodes) if (!hasEnded(each)) yield false;
                yield true;
            }
            case Node.Parallel<S>(var branches) -> {
                boolean all = true;
                for (var each : branches) all &= hasEnded(each);
                yield all;
            }
            case Node.When<S>(var condition, var then) -> {
                boolean decided = then.leaves().anyMatch(leaf -> draft.step(leaf) != null);
                if (decided || condition.test(draft.state())) yield hasEnded(then);
                then.leaves().forEach(leaf -> draft.settle(leaf, StepPhase.SKIPPED));
                yield true;
            }
            case LocalStep<S> local -> {
                if (draft.step(local) == null) {
                    draft.make(local.name(), false, local.change());
                    draft.settle(local, StepPhase.DONE);
                }
                yield true;
            }
            case Node.WaitStep<S> step -> {
                if (draft.step(step) == null) draft.open(step);
                yield draft.step(step) instanceof StepState.Settled;
            }
            case CommandStep<S, ?> step -> {
                var reached = draft.step(step);
                if (reached != null) yield !(reached instanceof Active);
                draft.send(step, false, History.NONE);
                yield false;
            }
        };
    }
}
