package dev.tidings.internal.saga;

import dev.tidings.saga.LocalChange;
import dev.tidings.saga.SagaStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Decides how an instance of a saga continues. The decision depends only on the definition, the instance, the event and
 * the time. Local steps run while it is made. Thread-safe.
 */
final class SagaMachine<S extends Record> {

    private final SagaDefinition<S> saga;
    private final RandomGenerator random;

    SagaMachine(SagaDefinition<S> saga, RandomGenerator random) {
        this.saga = saga;
        this.random = random;
    }

    /** Makes changes in the transaction of the transition. */
    interface Locals<S> {
        S make(LocalChange<S> change, S state) throws Exception;

        /** Throws an exception if a command cannot be written. */
        default void requireWritable(Record command) {}

        /** Names the step whose change comes next. */
        default void enter(String step, boolean undoes) {}
    }

    /**
     * @param applied false if the event came late or twice: then the instance is as before, and there are no effects
     */
    record Decision<S>(SagaInstance<S> after, List<Effect> effects, boolean applied) {
        Decision {
            effects = List.copyOf(effects);
        }
    }

    /** Returns a new instance with its first commands. */
    Decision<S> begin(UUID id, S state, Instant now, Locals<S> locals) throws Exception {
        var deadline = saga.deadline();
        var ends = deadline == null ? null : now.plus(deadline);
        var born = new SagaInstance<>(id, SagaStatus.RUNNING, null, null, false, ends, state, Map.of());
        return decide(born, new SagaEvent.Begun(), now, locals);
    }

    /** Returns the instance after an event, and the effects to carry out with it. */
    Decision<S> decide(SagaInstance<S> before, SagaEvent event, Instant now, Locals<S> locals) throws Exception {
        if (before.status().hasEnded()) return new Decision<>(before, List.of(), false);
        var draft = new Draft<>(saga, before, now, locals);
        boolean applied = new Transition<>(draft, now, random).apply(event);
        return applied ? draft.decision() : new Decision<>(before, List.of(), false);
    }
}
