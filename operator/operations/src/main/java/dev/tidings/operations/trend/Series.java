package dev.tidings.operations.trend;

import java.time.Instant;
import java.util.List;

/** The buckets of one service or queue in a period, the oldest first. */
public record Series(Period period, List<Point> points) {

    public record Point(Instant since, Counts counts) {}

    public Counts total() {
        return points.stream().map(Point::counts).reduce(Counts.UNKNOWN, Counts::plus);
    }
}
