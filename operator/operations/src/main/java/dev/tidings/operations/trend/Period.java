package dev.tidings.operations.trend;

import java.util.Locale;

/** The time that a trend covers. Its last bucket is the current one, which still fills. */
public enum Period {
    HOUR(1, 60),
    DAY(30, 48),
    WEEK(180, 56);

    private final int minutes;
    private final int buckets;

    Period(int minutes, int buckets) {
        this.minutes = minutes;
        this.buckets = buckets;
    }

    /** Returns the length of one bucket, as the table {@code service_trend} has it. */
    public int minutes() {
        return minutes;
    }

    public int buckets() {
        return buckets;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
