package dev.tidings.console.message;

import dev.tidings.console.sagas.SagaWords;
import dev.tidings.operations.story.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** The time from the first event of a story to the last one. */
public record TimeAxis(Instant began, Duration length) {

    public static TimeAxis of(Timeline timeline) {
        return new TimeAxis(timeline.began(), timeline.took());
    }

    public String offset(Instant at) {
        return SagaWords.offset(Duration.between(began, at));
    }

    /** Returns the place of a time as an SVG length, with a margin at both ends. */
    public String place(Instant at) {
        double share = Duration.between(began, at).toMillis() / (double) Math.max(1, length.toMillis());
        return String.format(Locale.ROOT, "%.1f%%", 3 + 94 * share);
    }
}
