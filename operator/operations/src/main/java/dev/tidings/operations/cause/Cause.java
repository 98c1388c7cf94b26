package dev.tidings.operations.cause;

import dev.tidings.deadletter.DeadLetterGroup;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Dead letters of one queue and type that failed for the same reason, and with the same words.
 *
 * @param code the {@link CauseCode} that selects exactly these letters
 * @param isExact false if only some letters were read. Then count and times are about those
 * @param sample the failure's text of the letter that arrived last, shortened
 * @param latest the number of that letter
 */
public record Cause(
        String code,
        String queue,
        @Nullable String type,
        String reason,
        @Nullable String exception,
        long count,
        boolean isExact,
        Instant oldest,
        Instant newest,
        String sample,
        long latest)
        implements DeadLetterGroup {

    /** Returns whether the letters have too many different texts for a group of each. */
    public boolean isMixed() {
        return code.equals(CauseCode.ofAllTexts(code));
    }

    /** Returns the sample, with a warning if it does not stand for all letters. */
    public String text() {
        return isMixed() ? "Many different texts, such as: " + sample : sample;
    }

    public boolean differsOnlyInText(Cause other) {
        return !code.equals(other.code) && other.code.startsWith(CauseCode.ofAllTexts(code));
    }

    Cause plus(Cause other) {
        var last = latest > other.latest ? this : other;
        return new Cause(
                code.equals(other.code) ? code : CauseCode.ofAllTexts(code),
                queue,
                type,
                reason,
                exception,
                count + other.count,
                isExact && other.isExact,
                oldest.isBefore(other.oldest) ? oldest : other.oldest,
                newest.isAfter(other.newest) ? newest : other.newest,
                last.sample,
                last.latest);
    }
}
