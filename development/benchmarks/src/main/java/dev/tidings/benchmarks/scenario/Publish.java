package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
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
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), Library.TIDINGS.label(), 0.95));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var stage = Stage.open();
                var crew = Crew.of(Library.COMPARED, Place.of(stage.uri()))
                        .withPrevious(List.of(Library.TIDINGS), Place.of(stage.uri()), plan)) {
            var competitors = new ArrayList<Competitor>();
            for (var member : crew.members()) competitors.add(turns(member.name(), member.worker(), stage, plan));
            var explanation = description() + "; " + Load.BODY_BYTES + " bytes, persistent, " + Load.IN_FLIGHT
                    + " in flight, into one quorum queue.";
            return List.of(ScenarioResult.ofRates(
                    name(), explanation, Library.BARE.label(), new Rounds(this, plan).of(competitors)));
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
