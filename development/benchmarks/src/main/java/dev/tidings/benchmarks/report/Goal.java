package dev.tidings.benchmarks.report;

import org.jspecify.annotations.Nullable;

/**
 * A row in the table of {@code --goals}. Only the JSON report shows its ratio, for scripts that read it.
 *
 * @param row name in the table of goals
 * @param result name of the {@link ScenarioResult} with the rounds
 * @param contender name of Tidings' series in that result
 * @param ratio the least ratio to the baseline's rate; null for that of the best other library
 */
public record Goal(
        String row,
        String result,
        String contender,
        @Nullable Double ratio) {

    public static Goal of(String row, String result, String contender, double ratio) {
        return new Goal(row, result, contender, ratio);
    }

    /** Returns the goal to be as fast as the best other library. */
    public static Goal bestOfAll(String row, String result, String contender) {
        return new Goal(row, result, contender, null);
    }
}
