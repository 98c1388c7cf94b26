package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;

/** Measures a publishing and a consuming process at the same time. */
public final class Both implements Scenario {

    @Override
    public String name() {
        return "both";
    }

    @Override
    public String description() {
        return "one process publishes, another consumes";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var stage = Stage.open();
                var publishers = Crew.of(Library.COMPARED, Place.of(stage.uri()));
                var consumers = Crew.of(Library.COMPARED, Place.of(stage.uri()))) {
            var competitors = new ArrayList<Competitor>();
            for (var library : Library.COMPARED) {
                var hop = new Hop(publishers.worker(library), consumers.worker(library));
                competitors.add(new Competitor(library.label(), hop.settings(), () -> {
                    var handled = hop.run(new Pace(plan.seconds(), 0)).handled();
                    stage.clear(library);
                    return handled;
                }));
            }
            var perfTest = new PerfTest(stage.uri());
            competitors.add(new Competitor(PerfTest.NAME, perfTest.publishing() + "; " + perfTest.consuming(), () -> {
                var measured = perfTest.both(plan.seconds());
                stage.purge();
                return measured;
            }));
            var explanation = description() + "; handled messages while both were at it, cost of both processes.";
            return List.of(
                    ScenarioResult.ofRates(name(), explanation, PerfTest.NAME, new Rounds(this, plan).of(competitors)));
        }
    }
}
