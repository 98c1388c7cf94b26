package dev.tidings.console.sagas;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.saga.SagaSummary;
import dev.tidings.operations.saga.StepWait;
import dev.tidings.operations.text.Ages;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;

/** The words and tones in which pages speak of sagas. */
public final class SagaWords {

    private SagaWords() {}

    public static String word(SagaStatus status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    public static Tone tone(SagaStatus status) {
        return switch (status) {
            case RUNNING -> Tone.INFO;
            case COMPENSATING -> Tone.WARNING;
            case COMPLETED -> Tone.OK;
            case COMPENSATED, CANCELLED -> Tone.NEUTRAL;
            case STUCK -> Tone.ERROR;
        };
    }

    /** Returns the steps under way, such as {@code undoing payment}; empty if there is none. */
    public static String current(SagaSummary saga) {
        return saga.current().stream()
                .map(step -> (step.undoes() ? "undoing " : "") + step.name())
                .collect(Collectors.joining(", "));
    }

    /** Returns the times of an open wait, such as {@code has waited 3 d · ends in 11 d}. */
    public static String times(StepWait wait, Instant now) {
        var waiting = "has waited " + Formats.age(Duration.between(wait.since(), now));
        var until = wait.until();
        if (until == null) return waiting + " · no limit";
        var length = Formats.age(Duration.between(now, until));
        if (until.isAfter(now)) return waiting + " · ends in " + length;
        return waiting + (wait.isOverdue(now) ? " · " + length + " overdue" : " · time is up");
    }

    /** Names the object, too: "Cancel" alone reads as the way out of a dialog. */
    public static String button(SagaRequest request) {
        return switch (request) {
            case RESUME -> "Resume saga";
            case RETRY -> "Retry step";
            case SKIP -> "Skip step";
            case CANCEL -> "Cancel saga";
        };
    }

    public static String capital(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }

    /** Returns a time since the start, exact enough to tell neighbours apart. */
    public static String offset(Duration since) {
        return (since.isNegative() ? "−" : "+") + length(since.abs());
    }

    public static String length(Duration time) {
        if (time.toSeconds() == 0) return Formats.age(time);
        if (time.toMinutes() == 0) return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
        return Ages.text(time);
    }

    public static String cut(String text, int length) {
        if (text.length() <= length) return text;
        int end = Character.isHighSurrogate(text.charAt(length - 2)) ? length - 2 : length - 1;
        return text.substring(0, end) + "…";
    }
}
