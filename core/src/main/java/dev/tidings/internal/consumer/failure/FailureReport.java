package dev.tidings.internal.consumer.failure;

import dev.tidings.RetryAfter;
import dev.tidings.internal.consumer.pipeline.Attempt;
import dev.tidings.internal.consumer.pipeline.OtherVersionException;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.Failure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Describes failures for people. All texts have a maximum length. */
final class FailureReport {

    private static final int LONGEST_STACK = 4096;

    private FailureReport() {}

    /** @param cause null if the reason says enough */
    static Failure deadLetter(int attempts, String reason, String detail, @Nullable Throwable cause) {
        return new Failure(
                attempts,
                0,
                reason,
                LogText.of(detail),
                cause == null ? null : cause.getClass().getName(),
                cause == null ? null : stackOf(cause),
                null,
                cause instanceof OtherVersionException);
    }

    /** Omits the stack, which costs more than all the rest. A dead letter has the stack of its last failure. */
    static Failure retry(int attempts, Throwable cause, Duration after) {
        return new Failure(
                attempts,
                cause instanceof RetryAfter ? Failure.RETRY_AFTER : FailureClassifier.HANDLER_FAILED,
                LogText.of(cause),
                cause.getClass().getName(),
                null,
                after);
    }

    /** Counts no attempt, and keeps the suspicion that the message may have killed its process. */
    static Failure later(Attempt attempt, OtherVersionException cause, Duration after) {
        return new Failure(
                attempt.number() - 1, attempt.deaths(), cause.reason(), LogText.of(cause), null, null, after, true);
    }

    @SuppressWarnings("CatchingUnchecked") // an exception's own printStackTrace may throw anything
    private static String stackOf(Throwable cause) {
        try {
            var out = new StringWriter();
            cause.printStackTrace(new PrintWriter(out));
            var stack = HiddenTexts.without(cause, out.toString());
            return stack.length() <= LONGEST_STACK ? stack : stack.substring(0, LONGEST_STACK);
        } catch (Throwable e) {
            return "its stack cannot be printed";
        }
    }
}
