package dev.tidings.eventstore;

import dev.tidings.internal.records.SharedState;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rules for one kind of stream, as pure functions: they use no clock and no database.
 *
 * @param initial the state of a stream without events. All streams share this object, so the functions throw an
 *     {@link IllegalStateException} once it has changed
 * @param decide returns the events that follow from a command in a state, or an empty list if nothing changes. Throws
 *     an exception to refuse the command
 * @param evolve returns the state after an event. Must accept every stored event
 * @param snapshots null to read all events each time
 * @param <C> the commands, such as a sealed interface
 * @param <S> the state
 * @param <E> the events: a sealed interface of records with {@link dev.tidings.EventType}
 * @see <a href="https://thinkbeforecoding.com/post/2021/12/17/functional-event-sourcing-decider">The decider
 *     pattern</a>
 */
public record Decider<C, S, E>(
        S initial,
        BiFunction<C, S, List<E>> decide,
        BiFunction<S, E, S> evolve,
        @Nullable Snapshots<S> snapshots) {

    public Decider {
        decide = SharedState.guarded(initial, decide);
        evolve = SharedState.guarded(initial, evolve);
    }

    /** Creates a decider without snapshots. */
    public Decider(S initial, BiFunction<C, S, List<E>> decide, BiFunction<S, E, S> evolve) {
        this(initial, decide, evolve, null);
    }

    /** Returns this decider with snapshots, for long streams. */
    public Decider<C, S, E> with(Snapshots<S> snapshots) {
        return new Decider<>(initial, decide, evolve, snapshots);
    }

    /** Returns the state of a stream with these events. */
    public S after(Iterable<? extends E> events) {
        return after(initial, events);
    }

    /**
     * Returns the state after further events.
     *
     * @param known the state before these events
     */
    public S after(S known, Iterable<? extends E> events) {
        S state = known;
        for (E event : events) state = evolve.apply(state, event);
        return state;
    }
}
