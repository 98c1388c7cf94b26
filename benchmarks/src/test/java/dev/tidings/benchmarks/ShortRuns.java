package dev.tidings.benchmarks;

import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Scenario;
import java.util.List;

/** A turn lasts for a fixed time, in which a busy machine may pass no message. Tests must not depend on that rate. */
final class ShortRuns {

    private static final double MOST_SECONDS = 8;

    private ShortRuns() {}

    /** Runs one round, again with longer turns while a contender has no message. Returns the last run. */
    static List<ScenarioResult> untilEachHasMessages(Scenario scenario, double seconds) throws Exception {
        return untilEachHasMessages(scenario, seconds, new BenchPlan(seconds, 1).mostWarmUp());
    }

    /** Does the same after at most so many turns of warm-up. */
    static List<ScenarioResult> untilEachHasMessages(Scenario scenario, double seconds, int warmUp) throws Exception {
        var outcomes = scenario.run(new BenchPlan(seconds, 1).warmedAtMost(warmUp));
        boolean passed = outcomes.stream()
                .flatMap(outcome -> outcome.series().stream())
                .flatMap(series -> series.rounds().stream())
                .allMatch(round -> round.messages() > 0);
        return passed || seconds >= MOST_SECONDS ? outcomes : untilEachHasMessages(scenario, seconds * 2, warmUp);
    }
}
