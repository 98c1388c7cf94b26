package dev.tidings.benchmarks.contender;

/**
 * Duration and rate of a load.
 *
 * @param perSecond messages per second; 0 for as many as possible
 */
public record Pace(double seconds, int perSecond) {

    boolean isSteady() {
        return perSecond > 0;
    }

    public long endsAt() {
        return System.nanoTime() + (long) (seconds * 1e9);
    }
}
