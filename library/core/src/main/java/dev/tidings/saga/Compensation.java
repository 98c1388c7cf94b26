package dev.tidings.saga;

import dev.tidings.Backoff;
import java.time.Duration;
import java.util.function.BiFunction;

/**
 * Options of the command that undoes a step. Immutable: every method returns new options.
 *
 * @param <S> the saga's state
 * @param <U> the command's reply
 */
public interface Compensation<S, U> {

    /** Sets how long the saga waits for a reply. Default 30 s. */
    Compensation<S, U> timeout(Duration timeout);

    /**
     * Sets how often the command is sent while no reply arrives. Default: eight times within a few minutes. After the
     * last attempt the saga is {@link SagaStatus#STUCK}.
     */
    Compensation<S, U> retry(Backoff retry);

    /**
     * Maps a reply to an outcome. {@link Outcome#fail} makes the saga {@link SagaStatus#STUCK}. Must be pure; it may be
     * called more than once. Required if the reply has several cases, a boolean or an enum. Otherwise the reply means
     * that the step is undone.
     */
    Compensation<S, U> onReply(BiFunction<? super S, ? super U, Outcome<S>> onReply);
}
