package dev.tidings.benchmarks.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A goal beside the measured figures. All ratios are ratios of rates, so more is better in each row.
 *
 * @param other the fastest other library; null if none ran
 * @param release Tidings on the earlier release; null if it did not run
 * @param toRelease the rate of {@code now} divided by that of {@code release}
 * @param goal the least ratio to the baseline
 */
public record Standing(
        String row,
        Entry baseline,
        @Nullable Entry other,
        @Nullable Entry release,
        Entry now,
        @Nullable Spread toRelease,
        double goal,
        boolean met) {

    /**
     * The figures of one contender. A value is null if it was not measured.
     *
     * @param ratio to the baseline's rate in the same round
     * @param cpuNanos per message, of the contender's own process
     * @param roundTrips to the database, per message
     */
    public record Entry(
            String contender,
            Spread ratio,
            @Nullable Spread messagesPerSecond,
            @Nullable Spread cpuNanos,
            @Nullable Spread roundTrips) {}

    /** Leaves out the goals without figures, such as those of a failed scenario. */
    public static List<Standing> of(List<Goal> goals, List<ScenarioResult> outcomes) {
        var standings = new ArrayList<Standing>();
        for (var goal : goals)
            for (var outcome : outcomes)
                if (outcome.scenario().equals(goal.result())) of(goal, outcome).ifPresent(standings::add);
        return standings;
    }

    private static Optional<Standing> of(Goal goal, ScenarioResult outcome) {
        var baseline = entry(outcome.baseline(), outcome).orElse(null);
        var now = entry(goal.contender(), outcome).orElse(null);
        if (baseline == null || now == null) return Optional.empty();
        var other = outcome.series().stream()
                .map(Series::contender)
                .filter(name -> !name.equals(outcome.baseline()) && !isOurs(name, goal))
                .flatMap(name -> entry(name, outcome).stream())
                .max(Comparator.comparingDouble(entry -> entry.ratio().median()))
                .orElse(null);
        double least = goal.ratio() != null
                ? goal.ratio()
                : (other == null ? baseline : other).ratio().median();
        return Optional.of(new Standing(
                goal.row(),
                baseline,
                other,
                entry(Series.previous(goal.contender()), outcome).orElse(null),
                now,
                Figures.of(outcome.named(goal.contender()).orElseThrow(), outcome)
                        .toRelease(),
                least,
                now.ratio().median() >= least));
    }

    /** Tidings with other settings, or on another release, is no other library. */
    private static boolean isOurs(String contender, Goal goal) {
        return contender.startsWith("Tidings") || contender.startsWith(goal.contender());
    }

    private static Optional<Entry> entry(String contender, ScenarioResult outcome) {
        var series = outcome.named(contender).orElse(null);
        var baseline = outcome.named(outcome.baseline()).orElse(null);
        if (series == null || baseline == null) return Optional.empty();
        var figures = Figures.of(series, outcome);
        return Optional.ofNullable(Figures.rates(series, baseline))
                .map(ratio -> new Entry(
                        contender, ratio, figures.messagesPerSecond(), figures.cpuNanos(), figures.roundTrips()));
    }
}
