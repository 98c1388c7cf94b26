package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast events are encoded, published and confirmed. */
public final class Publish implements Scenario {

    @Override
    public String name() {
        return "publish";
    }

    @Override
    public String description() {
        return "an event, encoded and published, until its confirm";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        if (!plan.previous().isEmpty()) return besidePrevious(plan);
        try (var stage = Stage.open();
                var crew = Crew.of(Library.COMPARED, Place.of(stage.uri()))) {
            var competitors = new ArrayList<Competitor>();
            for (var library : Library.COMPARED)
                competitors.add(turns(library.label(), crew.worker(library), stage, plan));
            var perfTest = new PerfTest(stage.uri());
            competitors.add(new Competitor(PerfTest.NAME, perfTest.publishing(), () -> {
                var measured = perfTest.publish(plan.seconds());
                stage.purge();
                return measured;
            }));
            var explanation = description() + "; " + Load.BODY_BYTES + " bytes, persistent, " + Load.IN_FLIGHT
                    + " in flight, into one quorum queue.";
            return List.of(ScenarioResult.ofRates(
                    name(), explanation, Library.BARE.label(), new Rounds(this, plan).of(competitors)));
        }
    }

    private List<ScenarioResult> besidePrevious(BenchPlan plan) throws Exception {
        try (var stage = Stage.open();
                var releases = Releases.of(Library.TIDINGS, Place.of(stage.uri()), plan)) {
            var competitors = releases.competitors((name, worker) -> turns(name, worker, stage, plan));
            return List.of(ScenarioResult.ofRates(
                    name(),
                    description() + ".",
                    BenchPlan.PREVIOUS,
                    Rounds.fullyWarmed(this, plan).of(competitors)));
        }
    }

    private static Competitor turns(String name, WorkerProcess worker, Stage stage, BenchPlan plan) {
        return new Competitor(name, worker.publishing(), () -> {
            var measured = worker.publish(new Pace(plan.seconds(), 0));
            stage.purge();
            return measured;
        });
    }
}
