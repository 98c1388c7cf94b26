package dev.tidings.console.web;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Numbers and times as pages show them. */
public final class Formats {

    private static final DateTimeFormatter EXACT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss.SSS 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Formats() {}

    /** Returns {@code 12,345}. */
    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Returns {@code 10,000+} for a count that stopped at its limit. */
    public static String count(long value, long limit) {
        return value >= limit ? number(limit) + "+" : number(value);
    }

    /** Returns {@code 1 message} or {@code 2 messages}. */
    public static String plural(long value, String noun) {
        return number(value) + " " + noun + (value == 1 ? "" : "s");
    }

    public static String bytes(long size) {
        if (size < 1024) return size + " B";
        if (size < 1 << 20) return String.format(Locale.ROOT, "%.1f KiB", size / 1024.0);
        return String.format(Locale.ROOT, "%.1f MiB", size / (double) (1 << 20));
    }

    /** Returns a duration in its largest unit, such as {@code 5 min}. */
    public static String age(Duration age) {
        var length = age.abs();
        if (length.toSeconds() == 0) return length.toMillis() + " ms";
        if (length.toMinutes() == 0) return length.toSeconds() + " s";
        if (length.toHours() == 0) return length.toMinutes() + " min";
        return length.toDays() < 2 ? length.toHours() + " h" : number(length.toDays()) + " d";
    }

    /** Returns {@code 5 min ago} or {@code in 5 min}. */
    public static String relative(Instant at, Instant now) {
        var age = Duration.ofSeconds(now.getEpochSecond() - at.getEpochSecond());
        if (age.abs().toSeconds() < 2) return "just now";
        return age.isNegative() ? "in " + age(age) : age(age) + " ago";
    }

    public static String exact(Instant at) {
        return EXACT.format(at);
    }
}
