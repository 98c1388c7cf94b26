package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.List;
import java.util.stream.Stream;

/** A contender from commit to effect, which can run at any pace. */
public record Entrant(String name, String settings, PacedTurn turn) {

    public interface PacedTurn {
        Measurement take(Pace pace) throws Exception;
    }

    public static List<Series> atTopRate(Scenario scenario, BenchPlan plan, List<Entrant> entrants) throws Exception {
        return new Rounds(scenario, plan).of(at(new Pace(plan.seconds(), 0), entrants));
    }

    /** @param others those that have not run at their top rate yet, which warms their code sooner */
    public static List<Series> atRate(
            int perSecond, Scenario scenario, BenchPlan plan, List<Entrant> warm, List<Entrant> others)
            throws Exception {
        new Rounds(scenario, plan).warmUp(at(new Pace(plan.seconds(), 0), others));
        return new Rounds(scenario, plan)
                .of(at(
                        new Pace(plan.seconds(), perSecond),
                        Stream.concat(warm.stream(), others.stream()).toList()));
    }

    /** Keeps those whose names match the system property {@code bench.contenders}. */
    private static List<Competitor> at(Pace pace, List<Entrant> entrants) {
        return entrants.stream()
                .filter(each -> each.name.matches(System.getProperty("bench.contenders", ".*")))
                .map(each -> new Competitor(each.name, each.settings, () -> each.turn.take(pace)))
                .toList();
    }
}
