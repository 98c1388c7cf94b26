package dev.tidings.console.trends;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.trend.Measure;
import dev.tidings.operations.trend.Period;
import dev.tidings.operations.trend.Series;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;

/** The bars of one figure over time, as SVG paths. The page stretches them, and has the labels outside the drawing. */
public record Chart(Series series, Measure measure) {

    private static final int STEP = 10;
    private static final int HEIGHT = 100;

    /** One failure stays visible beside a thousand. */
    private static final int LOWEST_BAR = 3;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY_AND_TIME =
            DateTimeFormatter.ofPattern("MMM d, HH:mm", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    public static String time(Period period, Instant at) {
        return (period == Period.HOUR ? TIME : DAY_AND_TIME).format(at) + " UTC";
    }

    public static String bucket(Period period) {
        return Formats.age(Duration.ofMinutes(period.minutes()));
    }

    public String viewBox() {
        return "0 0 " + series.points().size() * STEP + " " + HEIGHT;
    }

    public Tone tone() {
        return switch (measure) {
            case HANDLED -> Tone.INFO;
            case FAILED -> Tone.WARNING;
            case PARKED -> Tone.ERROR;
            case OLDEST -> Tone.NEUTRAL;
        };
    }

    public String bars() {
        long top = value(peak());
        var path = new StringBuilder();
        for (int i = 0; i < series.points().size(); i++) {
            long value = value(series.points().get(i));
            if (value > 0) path.append(box(i * STEP + 1, STEP - 2, Math.max(LOWEST_BAR, value * HEIGHT / top)));
        }
        return path.toString();
    }

    /** Returns the areas in which the figure is unknown, or only a minimum. */
    public String gaps() {
        var points = series.points();
        var path = new StringBuilder();
        int from = 0;
        for (int i = 0; i <= points.size(); i++) {
            if (i < points.size() && isGap(points.get(i))) continue;
            if (i > from) path.append(box(from * STEP, (i - from) * STEP, HEIGHT));
            from = i + 1;
        }
        return path.toString();
    }

    /** Returns the label of the upper edge; empty without bars. */
    public String scale() {
        long top = value(peak());
        return top == 0 ? "" : measure.text(top) + (measure == Measure.OLDEST ? "" : " in " + bucket(series.period()));
    }

    public String start() {
        return time(series.period(), series.points().getFirst().since());
    }

    /** Returns the text alternative. */
    public String description() {
        var text =
                measure.title() + " in the last " + series.period().word() + ": " + measure.text(series.total()) + ".";
        if (value(peak()) > 0)
            text += " The peak was " + scale() + ", at " + time(series.period(), peak().since()) + ".";
        long gaps = series.points().stream().filter(this::isGap).count();
        return gaps == 0
                ? text
                : text + " The figure is unknown for " + gaps + " of "
                        + series.points().size() + " bars.";
    }

    private boolean isGap(Series.Point point) {
        return measure.of(point.counts()) == null || point.counts().partial() > 0;
    }

    private Series.Point peak() {
        return series.points().stream()
                .max(Comparator.comparingLong(this::value))
                .orElseThrow();
    }

    private long value(Series.Point point) {
        return Objects.requireNonNullElse(measure.of(point.counts()), 0L);
    }

    private static String box(int left, int width, long height) {
        return "M" + left + " " + HEIGHT + "v-" + height + "h" + width + "v" + height + "z";
    }
}
