package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.scenario.Rounds.Turn;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast contenders empty a filled queue. */
public final class Consume implements Scenario {

    @Override
    public String name() {
        return "consume";
    }

    @Override
    public String description() {
        return "a delivery, decoded and handled, until its ack";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.bestOfAll(name(), name(), Library.TIDINGS.label()));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var stage = Stage.open();
                var crew = Crew.of(Library.COMPARED, Place.of(stage.uri()))
                        .withPrevious(List.of(Library.TIDINGS), Place.of(stage.uri()), plan);
                var filler = TidingsContender.at(stage.uri())) {
            var competitors = new ArrayList<Competitor>();
            for (var member : crew.members()) {
                var worker = member.worker();
                competitors.add(new Competitor(
                        member.name(), worker.consuming(), turn(member.library(), worker, stage, filler, plan)));
            }
            var explanation = description() + "; " + Load.BODY_BYTES + " bytes, prefetch " + Load.IN_FLIGHT
                    + ", from one quorum queue that was filled before.";
            return List.of(ScenarioResult.ofRates(
                    name(), explanation, Library.BARE.label(), new Rounds(this, plan).of(competitors)));
        }
    }

    private static Turn turn(Library library, WorkerProcess worker, Stage stage, Contender filler, BenchPlan plan) {
        return () -> {
            long messages = fill(filler, plan.seconds());
            worker.consume();
            var measured = worker.until(messages);
            stage.clear(library);
            return measured;
        };
    }

    /** Fills the queue with Tidings' messages for all contenders, because some of them decode JSON. */
    private static long fill(Contender filler, double seconds) throws Exception {
        var filled = new Tally();
        filler.publish(new Pace(seconds, 0), filled);
        return filled.messages();
    }
}
