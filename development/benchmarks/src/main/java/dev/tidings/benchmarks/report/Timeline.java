package dev.tidings.benchmarks.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Heap size and age of the oldest message over time. Not thread-safe. */
public final class Timeline {

    private static final double BYTES_IN_MIB = 1 << 20;

    private final String name;
    private final List<Point> points = new ArrayList<>();

    public Timeline(String name) {
        this.name = name;
    }

    /** @param ageSeconds age of the oldest message; NaN if unknown */
    record Point(double seconds, double heapMiB, double ageSeconds) {}

    public void add(double seconds, long heapBytes, double ageSeconds) {
        points.add(new Point(seconds, heapBytes / BYTES_IN_MIB, ageSeconds));
    }

    String name() {
        return name;
    }

    List<Point> points() {
        return Collections.unmodifiableList(points);
    }
}
