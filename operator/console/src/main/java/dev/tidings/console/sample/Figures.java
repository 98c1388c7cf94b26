package dev.tidings.console.sample;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.flow.QueueFlow;
import dev.tidings.operations.flow.Waiting;

/** The words and colours for the facts of a sample. */
public final class Figures {

    private Figures() {}

    /** Returns {@code 12}, {@code 10,000+} or {@code unknown}. */
    public static String count(Waiting waiting) {
        if (waiting.isUnknown()) return "unknown";
        return Formats.number(waiting.count()) + (waiting.isMinimum() ? "+" : "");
    }

    /** Returns the age of the oldest; empty if nothing is known to wait. */
    public static String age(Waiting waiting) {
        var oldest = waiting.oldest();
        if (oldest != null) return "oldest " + Formats.age(oldest) + (waiting.isMinimum() ? "+" : "");
        return waiting.count() == 0 ? "" : "age unknown";
    }

    public static Tone tone(Finding.Severity severity) {
        return switch (severity) {
            case NOTE -> Tone.NEUTRAL;
            case WARNING -> Tone.WARNING;
            case ERROR -> Tone.ERROR;
        };
    }

    public static String state(QueueFlow queue) {
        return switch (queue.state()) {
            case PAUSED -> "paused";
            case MISSING -> "not on the broker";
            case UNCONSUMED -> "no consumer";
            case BREAKER_OPEN -> "breaker open";
            case LATE -> "late";
            case CONSUMED -> "active";
            case BROADCAST -> "broadcast";
            case UNKNOWN -> "unknown";
        };
    }

    public static Tone toneOfState(QueueFlow queue) {
        return switch (queue.state()) {
            case PAUSED, BREAKER_OPEN -> Tone.WARNING;
            case MISSING, UNCONSUMED, LATE -> queue.severity() == Finding.Severity.ERROR ? Tone.ERROR : Tone.WARNING;
            case CONSUMED -> Tone.OK;
            case BROADCAST, UNKNOWN -> Tone.NEUTRAL;
        };
    }

    public static String consumers(QueueFlow queue) {
        var consumers = queue.consumers();
        return consumers == null ? "unknown" : Formats.number(consumers);
    }
}
