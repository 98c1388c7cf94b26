package dev.tidings.operations.trend;

import dev.tidings.operations.text.Ages;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One of the figures of a trend. */
public enum Measure {
    HANDLED("Handled"),
    FAILED("Failed attempts"),
    PARKED("Parked"),
    OLDEST("Oldest age");

    private final String title;

    Measure(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Returns the count, or the age in milliseconds; null if it is unknown. A minimum of zero is unknown too. */
    public @Nullable Long of(Counts counts) {
        if (!counts.isKnown() || (this == OLDEST && counts.oldest() == null)) return null;
        long value = switch (this) {
            case HANDLED -> counts.handled();
            case FAILED -> counts.failed();
            case PARKED -> counts.parked();
            case OLDEST -> counts.oldestMillis();
        };
        return value == 0 && counts.partial() > 0 ? null : value;
    }

    /** Returns {@code 1,200}, {@code 1,200+} for a minimum, or {@code unknown}. */
    public String text(Counts counts) {
        var value = of(counts);
        return value == null ? "unknown" : text(value) + (counts.partial() > 0 ? "+" : "");
    }

    public String text(long value) {
        if (this != OLDEST) return String.format(Locale.ROOT, "%,d", value);
        return value == 0 ? "0 s" : value < 1000 ? value + " ms" : Ages.text(Duration.ofMillis(value));
    }
}
