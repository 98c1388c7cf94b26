package dev.tidings.internal.consumer.failure;

import dev.tidings.RetryAfter;
import dev.tidings.internal.consumer.pipeline.Attempt;
import dev.tidings.internal.handler.OtherVersionException;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.Failure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes failures for people. All texts have a maximum length. */
public final class FailureReport {

    private static final int LONGEST_STACK = 4096;
    private static final int MOST_FRAMES = 40;
    private static final int DEEPEST_CAUSE = 20;
    private static final int LONGEST_WRAPPER = 250;

    /** An application may wrap an exception to keep its values from logs and viewers. Only the stack has them. */
    private static final Pattern VALUE =
            Pattern.compile("(\\B'|[\"(\\[{])(.*[\"')\\]}](?!.*…)|.*)|(?<!\\S)\\S*([@=/]|\\d{4})\\S*");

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

    /** Omits the frames, which cost more than all the rest. A dead letter has those of its last failure. */
    static Failure retry(int attempts, Throwable cause, Duration after) {
        return new Failure(
                attempts,
                cause instanceof RetryAfter ? Failure.RETRY_AFTER : FailureClassifier.HANDLER_FAILED,
                detailOf(cause),
                cause.getClass().getName(),
                wholeTextOf(cause),
                after);
    }

    /** Returns null unless the detail hides a part of the text. */
    @SuppressWarnings("CatchingUnchecked") // an exception's own toString may throw anything
    private static @Nullable String wholeTextOf(Throwable cause) {
        try {
            var text = cause.toString();
            var whole = HiddenTexts.withoutPersonal(cause, text);
            return whole.equals(HiddenTexts.without(cause, text)) ? null : shortened(whole);
        } catch (Throwable e) {
            return null;
        }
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
            var stack = HiddenTexts.withoutPersonal(cause, out.toString());
            return shortened(stack);
        } catch (Throwable e) {
            return "its stack cannot be printed";
        }
    }

    /** Drops the last frames of each exception first, so that the causes stay. */
    private static String shortened(String stack) {
        var kept = stack;
        for (int frames = MOST_FRAMES; frames > 0 && kept.length() > LONGEST_STACK; frames--)
            kept = withFirstFrames(kept, frames);
        return kept.length() <= LONGEST_STACK ? kept : kept.substring(0, LONGEST_STACK);
    }

    private static String withFirstFrames(String stack, int most) {
        var kept = new StringBuilder();
        int frames = 0;
        for (var line : stack.lines().toList()) {
            var text = line.stripLeading();
            frames = line.startsWith("\t") && (text.startsWith("at ") || text.startsWith("...")) ? frames + 1 : 0;
            if (frames <= most) kept.append(line).append('\n');
            else if (frames == most + 1) kept.append("\t...\n");
        }
        return kept.toString();
    }

    /** Returns the message of a handler's exception, and the words of its root cause. A wrapper often names only the task. */
    @SuppressWarnings("CatchingUnchecked") // an exception's own methods may throw anything
    public static String detailOf(Throwable failure) {
        var own = LogText.of(failure);
        try {
            var root = failure;
            for (int depth = 0; depth < DEEPEST_CAUSE && root.getCause() != null; depth++) root = root.getCause();
            var message = root.getMessage();
            if (message == null || failure.getCause() == null) return own;
            var reason = LogText.of(HiddenTexts.without(failure, message)
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip());
            if (own.contains(reason)) return own;
            return LogText.of((own.length() <= LONGEST_WRAPPER
                            ? own
                            : own.substring(0, own.lastIndexOf(' ', LONGEST_WRAPPER) + 1) + "…")
                    + ": " + VALUE.matcher(reason).replaceAll("*"));
        } catch (Throwable e) {
            return own;
        }
    }
}
