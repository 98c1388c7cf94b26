package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.saga.Compensation;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Step;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The options of a compensation as the engine reads them. Immutable.
 *
 * @param onReply null if the application has not said
 */
record CompensationDefinition<S, U>(
        Class<? extends Command<U>> command,
        Function<? super S, ? extends Command<U>> undo,
        StepDefinition.Patience patience,
        @Nullable BiFunction<? super S, ? super U, Outcome<S>> onReply)
        implements Compensation<S, U> {

    /** Eight attempts within some minutes. */
    private static final Backoff DEFAULT_RETRY = Backoff.exponential(Duration.ofSeconds(1));

    static <S, U> CompensationDefinition<S, U> of(
            Class<? extends Command<U>> command, Function<? super S, ? extends Command<U>> undo) {
        return new CompensationDefinition<>(
                requireNonNull(command, "command"),
                requireNonNull(undo, "undo"),
                new StepDefinition.Patience(Step.DEFAULT_TIMEOUT, DEFAULT_RETRY),
                null);
    }

    @SuppressWarnings("unchecked") // the engine has read it as the command's reply
    Outcome<S> outcomeOf(S state, Record reply) {
        return onReply == null ? Outcome.proceed(state) : onReply.apply(state, (U) reply);
    }

    @Override
    public Compensation<S, U> timeout(Duration timeout) {
        return new CompensationDefinition<>(
                command, undo, new StepDefinition.Patience(timeout, patience.retry()), onReply);
    }

    @Override
    public Compensation<S, U> retry(Backoff retry) {
        return new CompensationDefinition<>(
                command, undo, new StepDefinition.Patience(patience.timeout(), retry), onReply);
    }

    @Override
    public Compensation<S, U> onReply(BiFunction<? super S, ? super U, Outcome<S>> onReply) {
        return new CompensationDefinition<>(command, undo, patience, requireNonNull(onReply, "onReply"));
    }
}
