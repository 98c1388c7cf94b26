package dev.tidings.saga;

import dev.tidings.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A list of steps: a whole {@link Saga}, or a {@link Part} of one. Immutable: every method returns a new list with one
 * more entry.
 *
 * @param <S> the saga's state
 * @param <T> the type that the methods return
 */
public interface Steps<S, T extends Steps<S, T>> {

    /**
     * Sends a command, and continues when its reply has arrived.
     *
     * @param name unique within the saga: up to 60 lower-case letters, digits and hyphens
     * @param asking makes the command from the state. Must be pure; it may be called more than once
     * @param step sets the options of the step
     */
    <R, C extends Record & Command<R>> T step(
            String name, Class<C> command, Function<? super S, ? extends C> asking, UnaryOperator<Step<S, R>> step);

    /** Makes a change in the saga's own database that needs no compensation. */
    T local(String name, LocalChange<S> change);

    /** Makes a change in the saga's own database. The compensation runs if a later step fails. */
    T local(String name, LocalChange<S> change, LocalChange<S> compensation);

    /**
     * Waits for an event with a key. The events come from the queue {@code saga.<name>.events}.
     *
     * @param key computed when the saga reaches the step. Its text has 1 to 255 characters, and is stored unencrypted
     * @param wait sets the events and the timeout
     */
    T waitFor(String name, Function<? super S, ?> key, UnaryOperator<Wait<S>> wait);

    /** Continues after a time. The saga holds no thread and no memory meanwhile. */
    T sleep(String name, Duration time);

    /** Continues at an instant, or at once if it has passed. The saga computes it when it reaches the step. */
    T sleepUntil(String name, Function<? super S, Instant> time);

    /** Runs steps only if a condition holds. The saga checks it once, when it gets here. */
    T when(Predicate<? super S> condition, UnaryOperator<Part<S>> then);

    /**
     * Runs several branches at the same time, and continues when all are done. Each entry is a branch; combine several
     * steps into one branch with {@link #inOrder}.
     */
    T parallel(UnaryOperator<Part<S>> branches);

    /** Runs steps one after the other, as one entry of this list. */
    T inOrder(UnaryOperator<Part<S>> steps);

    /** Steps inside {@link #when}, {@link #parallel} or {@link #inOrder}. */
    interface Part<S> extends Steps<S, Part<S>> {}
}
