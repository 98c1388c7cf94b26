package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.ConfigurationException;
import dev.tidings.saga.Compensation;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Step;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options of a step as the engine reads them. Immutable.
 *
 * @param onReply null if the application has not said
 * @param otherwise null if the saga is compensated when the step fails
 */
record StepDefinition<S, R>(
        Patience patience,
        @Nullable BiFunction<? super S, ? super R, Outcome<S>> onReply,
        Undoing undoing,
        @Nullable CompensationDefinition<S, ?> compensation,
        @Nullable UnaryOperator<S> otherwise,
        boolean hasHarmlessRefusals)
        implements Step<S, R> {

    /** A century, because stored times are nanoseconds in 64 bits. */
    static final Duration LONGEST = Duration.ofDays(36_500);

    /** How a step is undone if a later one fails. */
    enum Undoing {
        /** The application has not said. */
        UNDECLARED,
        COMPENSATED,
        READ_ONLY,
        IRREVERSIBLE
    }

    /** How long the saga waits for a reply, and how often it sends the command. */
    record Patience(Duration timeout, Backoff retry) {

        Patience {
            requireNonNull(retry, "retry");
            if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(LONGEST) > 0)
                throw new ConfigurationException("A step's timeout must be positive and at most " + LONGEST.toDays()
                        + " days, not " + timeout + ".");
        }
    }

    static <S, R> StepDefinition<S, R> withDefaults() {
        return new StepDefinition<>(
                new Patience(DEFAULT_TIMEOUT, Backoff.none()), null, Undoing.UNDECLARED, null, null, false);
    }

    @SuppressWarnings("unchecked") // the engine has read it as the command's reply
    Outcome<S> outcomeOf(S state, Record reply) {
        return onReply == null ? Outcome.proceed(state) : onReply.apply(state, (R) reply);
    }

    /** Returns whether the saga undoes what a participant has written before it refused. */
    boolean undoesRefusals() {
        return compensation != null && !hasHarmlessRefusals;
    }

    @Override
    public Step<S, R> timeout(Duration timeout) {
        return new StepDefinition<>(
                new Patience(timeout, patience.retry()),
                onReply,
                undoing,
                compensation,
                otherwise,
                hasHarmlessRefusals);
    }

    @Override
    public Step<S, R> retry(Backoff retry) {
        return new StepDefinition<>(
                new Patience(patience.timeout(), retry),
                onReply,
                undoing,
                compensation,
                otherwise,
                hasHarmlessRefusals);
    }

    @Override
    public Step<S, R> onReply(BiFunction<? super S, ? super R, Outcome<S>> onReply) {
        return new StepDefinition<>(
                patience, requireNonNull(onReply, "onReply"), undoing, compensation, otherwise, hasHarmlessRefusals);
    }

    @Override
    public <U, C extends Record & Command<U>> Step<S, R> compensation(
            Class<C> command, Function<? super S, ? extends C> undo) {
        return compensation(command, undo, UnaryOperator.identity());
    }

    @Override
    public <U, C extends Record & Command<U>> Step<S, R> compensation(
            Class<C> command, Function<? super S, ? extends C> undo, UnaryOperator<Compensation<S, U>> options) {
        var defined = (CompensationDefinition<S, U>) options.apply(CompensationDefinition.of(command, undo));
        return new StepDefinition<>(patience, onReply, Undoing.COMPENSATED, defined, otherwise, hasHarmlessRefusals);
    }

    @Override
    public Step<S, R> harmlessRefusals() {
        return new StepDefinition<>(patience, onReply, undoing, compensation, otherwise, true);
    }

    @Override
    public Step<S, R> readOnly() {
        return new StepDefinition<>(patience, onReply, Undoing.READ_ONLY, null, otherwise, hasHarmlessRefusals);
    }

    @Override
    public Step<S, R> irreversible() {
        return new StepDefinition<>(patience, onReply, Undoing.IRREVERSIBLE, null, otherwise, hasHarmlessRefusals);
    }

    @Override
    public Step<S, R> otherwise(UnaryOperator<S> otherwise) {
        return new StepDefinition<>(
                patience, onReply, undoing, compensation, requireNonNull(otherwise, "otherwise"), hasHarmlessRefusals);
    }
}
