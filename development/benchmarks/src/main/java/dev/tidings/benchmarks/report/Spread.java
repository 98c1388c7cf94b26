package dev.tidings.benchmarks.report;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Median and range of several values. */
public record Spread(double median, double min, double max) {

    /** Uses only finite values; returns null if there are none. */
    public static @Nullable Spread of(DoubleStream values) {
        var sorted = values.filter(Double::isFinite).sorted().toArray();
        if (sorted.length == 0) return null;
        return new Spread(middle(sorted), sorted[0], sorted[sorted.length - 1]);
    }

    public static @Nullable Spread of(double... values) {
        return of(Arrays.stream(values));
    }

    private static double middle(double[] sorted) {
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }
}
