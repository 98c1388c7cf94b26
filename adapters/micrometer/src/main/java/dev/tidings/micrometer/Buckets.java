package dev.tidings.micrometer;

import java.time.Duration;
import java.util.stream.LongStream;

/** Bucket boundaries of histograms. */
final class Buckets {

    private Buckets() {}

    static Duration[] millis(long... millis) {
        return LongStream.of(millis).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
    }
}
