package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.fixtures.PreviousRelease;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Size of a measurement.
 *
 * @param seconds time for which one contender publishes in one round
 * @param backlog number of waiting messages in scenarios with a large backlog
 * @param heldSeconds time for which a transaction is held open
 * @param database the database to use; null for a private one
 * @param keys number of keys that the inbox already has in the scenario once
 * @param release built checkout of an earlier release to compare with; null for none
 * @param rows number of rows in the tables of the scenario console
 * @param mostWarmUp the most turns of one contender that do not count
 * @param delay time that a proxy adds to each round trip to the database; null for no proxy
 */
public record BenchPlan(
        double seconds,
        int rounds,
        int backlog,
        double heldSeconds,
        @Nullable Place database,
        int keys,
        @Nullable Path release,
        int rows,
        int mostWarmUp,
        @Nullable Duration delay) {

    public static final int USUAL_BACKLOG = 1_000_000;
    public static final int USUAL_ROWS = 5_000_000;
    public static final double USUAL_HELD_SECONDS = 120;
    public static final int USUAL_MOST_WARM_UP = 60;

    /** With fewer, some pages of the console would be empty. */
    private static final int FEWEST_ROWS = 10_000;

    public BenchPlan {
        if (!(seconds > 0) || Double.isInfinite(seconds))
            throw new IllegalArgumentException("seconds must be more than 0: " + seconds);
        if (rounds < 1) throw new IllegalArgumentException("rounds must be at least 1: " + rounds);
        if (mostWarmUp < 0) throw new IllegalArgumentException("warm-up must not be negative: " + mostWarmUp);
        if (keys < 0) throw new IllegalArgumentException("keys must not be negative: " + keys);
        if (rows < FEWEST_ROWS)
            throw new IllegalArgumentException("rows must be at least " + FEWEST_ROWS + ": " + rows);
        if (backlog < 1) throw new IllegalArgumentException("backlog must be at least 1: " + backlog);
        if (!(heldSeconds > 0) || Double.isInfinite(heldSeconds))
            throw new IllegalArgumentException("held must be more than 0: " + heldSeconds);
    }

    public BenchPlan(double seconds, int rounds) {
        this(seconds, rounds, USUAL_BACKLOG, USUAL_HELD_SECONDS);
    }

    public BenchPlan(double seconds, int rounds, int backlog, double heldSeconds) {
        this(seconds, rounds, backlog, heldSeconds, null, 0, null, USUAL_ROWS, USUAL_MOST_WARM_UP, null);
    }

    /** Returns this plan with a shorter warm-up, for a run whose figures nobody reads. */
    public BenchPlan warmedAtMost(int turns) {
        return new BenchPlan(seconds, rounds, backlog, heldSeconds, database, keys, release, rows, turns, delay);
    }

    public BenchPlan withRows(int count) {
        return new BenchPlan(seconds, rounds, backlog, heldSeconds, database, keys, release, count, mostWarmUp, delay);
    }

    public BenchPlan withDelay(Duration added) {
        return new BenchPlan(seconds, rounds, backlog, heldSeconds, database, keys, release, rows, mostWarmUp, added);
    }

    /** Returns the earlier release if it has all transports, as preview 4 does. */
    public @Nullable Path releaseWithAllTransports() {
        return release != null && PreviousRelease.hasKafka(release) ? release : null;
    }

    /** Returns the class path for the workers of the earlier release; empty if there is none. */
    String previous() {
        return release == null ? "" : PreviousRelease.classPath(release);
    }
}
