package dev.tidings.saga;

import static java.util.Objects.requireNonNull;

/**
 * The meaning of a reply, an event or a timeout for its saga.
 *
 * @param <S> the saga's state
 */
public sealed interface Outcome<S> {

    /** Returns the state with which the saga continues. */
    S state();

    /** Returns the outcome of a step that is done. */
    static <S> Outcome<S> proceed(S state) {
        return new Proceed<>(state);
    }

    /**
     * Returns the outcome of a step that was refused. By default, the saga then compensates the earlier steps, and
     * this one if its participant has changed something.
     *
     * @param reason stored with the saga and shown to people, so it must not contain personal data
     */
    static <S> Outcome<S> fail(S state, String reason) {
        return new Fail<>(state, reason);
    }

    /** The step is done. */
    record Proceed<S>(S state) implements Outcome<S> {
        public Proceed {
            requireNonNull(state, "state");
        }
    }

    /** The step was refused. */
    record Fail<S>(S state, String reason) implements Outcome<S> {
        public Fail {
            requireNonNull(state, "state");
            requireNonNull(reason, "reason");
        }
    }
}
