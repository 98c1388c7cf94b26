package dev.tidings.saga;

import dev.tidings.Backoff;
import dev.tidings.Command;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Options of a step that sends a command. Immutable: every method returns new options.
 *
 * <p>A step must say what happens to it if a later step fails: {@link #compensation}, {@link #readOnly} or {@link
 * #irreversible}.
 *
 * @param <S> the saga's state
 * @param <R> the command's reply
 */
public interface Step<S, R> {

    /** The default time that a step waits for a reply. */
    Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Sets how long the step waits for a reply. Default 30 s. The time begins up to a second after the broker has the
     * command; after an outage of the broker, up to 30 s. A reply that is already in the queue counts as in time.
     *
     * <p>A reply can still be too late if it is being retried, as after a failure of the next local step, or if a
     * slower instance has fetched it.
     */
    Step<S, R> timeout(Duration timeout);

    /**
     * Sets how often the command is sent while no reply arrives, and the delay after each timeout. Default: once. A
     * participant that has already replied sends the same reply again.
     */
    Step<S, R> retry(Backoff retry);

    /**
     * Maps a reply to an outcome. Must be pure; it may be called more than once. Required if the reply has several
     * cases, a boolean or an enum. Otherwise the reply completes the step.
     */
    Step<S, R> onReply(BiFunction<? super S, ? super R, Outcome<S>> onReply);

    /**
     * Sets the command that undoes the step. The owner of the step's command must handle it. The saga also sends it if
     * it does not know whether the step was done. If the participant has replied meanwhile, the saga applies that reply
     * and makes the command again, before anything is undone.
     *
     * <p>A refused step is undone too if its handler has changed rows, has published, or has an intent.
     */
    <U, C extends Record & Command<U>> Step<S, R> compensation(Class<C> command, Function<? super S, ? extends C> undo);

    /** Sets the command that undoes the step, and its options. Otherwise as {@link #compensation(Class, Function)}. */
    <U, C extends Record & Command<U>> Step<S, R> compensation(
            Class<C> command, Function<? super S, ? extends C> undo, UnaryOperator<Compensation<S, U>> options);

    /** Declares that a refusal needs no compensation, although the participant may write something, such as a log. */
    Step<S, R> harmlessRefusals();

    /** Declares that the step only reads, so that nothing needs to be undone. */
    Step<S, R> readOnly();

    /**
     * Declares that nothing can undo the step. Once its command is sent, the saga cannot be cancelled, and each later
     * step needs {@link #otherwise}. If no reply arrives, the saga is {@link SagaStatus#STUCK}.
     *
     * <p>It is also stuck if a repeated command is refused, because the first one may have taken effect. If it did,
     * skip the step. Otherwise resume the saga: the next refusal then undoes it.
     */
    Step<S, R> irreversible();

    /**
     * Continues with another state if the step fails or no reply arrives, instead of compensating the saga. If no reply
     * arrived and a later step fails, the saga undoes this step too, because it may have been done.
     */
    Step<S, R> otherwise(UnaryOperator<S> otherwise);
}
