package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.eventstore.Decider;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.Assertions;

/**
 * A test of a decider without a database: past events, a command, expected events. Immutable.
 *
 * @param <C> commands
 * @param <S> states
 * @param <E> events
 */
public final class DeciderScenario<C, S, E> {

    private final Decider<C, S, E> decider;
    private final List<E> history;

    private DeciderScenario(Decider<C, S, E> decider, List<E> history) {
        this.decider = decider;
        this.history = List.copyOf(history);
    }

    /** Starts from an empty stream. */
    public static <C, S, E> DeciderScenario<C, S, E> of(Decider<C, S, E> decider) {
        return new DeciderScenario<>(decider, List.of());
    }

    /** Returns a copy with more past events. */
    @SafeVarargs
    public final DeciderScenario<C, S, E> given(E... events) {
        var all = new ArrayList<>(history);
        for (E event : events) all.add(event);
        return new DeciderScenario<>(decider, all);
    }

    public Decision when(C command) {
        return new Decision(command);
    }

    /** The outcome of one command. Each check calls the decider again. */
    public final class Decision {

        private final C command;

        private Decision(C command) {
            this.command = command;
        }

        private List<E> decide() {
            return List.copyOf(decider.decide().apply(command, decider.after(history)));
        }

        /**
         * Checks that the command produces exactly these events, in this order. Without arguments, it expects no
         * events.
         */
        @SafeVarargs
        public final Decision then(E... events) {
            var expected = new ArrayList<E>();
            for (E event : events) expected.add(event);
            var actual = decide();
            if (actual.equals(expected)) return this;
            assertThat(lines(actual)).as("%s", this).isEqualTo(lines(expected));
            throw new AssertionError(this + ": the events look alike but are not equal. Does a component lack equals?");
        }

        /** Checks the state after the produced events. */
        public Decision thenState(S expected) {
            var all = new ArrayList<>(history);
            all.addAll(decide());
            assertThat((Object) decider.after(all))
                    .as("the state after %s", this)
                    .isEqualTo(expected);
            return this;
        }

        /** Checks that the decider throws, and returns the exception for further checks. */
        public AbstractThrowableAssert<?, ? extends Throwable> thenRefused() {
            return Assertions.assertThat(catchThrowable(this::decide))
                    .as("the refusal of %s", this)
                    .isNotNull();
        }

        /** One event per line, so that a failed comparison shows the differences. */
        private static String lines(List<?> events) {
            return events.isEmpty()
                    ? "no events"
                    : events.stream().map(String::valueOf).collect(Collectors.joining("\n"));
        }

        @Override
        public String toString() {
            return command + " after " + history;
        }
    }
}
