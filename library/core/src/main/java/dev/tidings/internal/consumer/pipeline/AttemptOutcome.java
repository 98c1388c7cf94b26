package dev.tidings.internal.consumer.pipeline;

import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The outcome of an {@link Attempt}. */
public sealed interface AttemptOutcome {

    /**
     * The message took effect, or needs no handler here. The broker can forget it.
     *
     * @param result {@code HANDLED}, {@code DUPLICATE} or {@code SKIPPED}
     * @param swallowed a failure of the handler that the application has declared harmless
     */
    record Done(EndedAttempt.Result result, @Nullable Throwable swallowed) implements AttemptOutcome {
        Done(EndedAttempt.Result result) {
            this(result, null);
        }
    }

    /** The store has the message now, and this consumer a claim on it. The attempt follows from there. */
    record Stored(Supplier<InboundMessage> adoption) implements AttemptOutcome {}

    /**
     * The broker or the database did not answer, or two transactions conflicted. The same attempt follows after the
     * delay.
     */
    record Wait(Duration delay, Throwable cause) implements AttemptOutcome {}

    /** Another tick of the same recurring message is running. The same attempt follows after the delay of the note. */
    record OutOfTurn(Failure note) implements AttemptOutcome {}

    /** The handler failed, and its next attempt is due at once. */
    record RetryNow(Throwable cause) implements AttemptOutcome {}

    /** The caller stores the message, for a later attempt or as a dead letter. */
    record Failed(Failure failure) implements AttemptOutcome {}
}
