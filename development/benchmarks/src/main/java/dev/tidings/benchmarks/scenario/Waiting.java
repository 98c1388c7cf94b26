package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures handlers that wait for something slow. Each needs its own thread, which is only possible with virtual
 * threads.
 */
public final class Waiting implements Scenario {

    @Override
    public String name() {
        return "waiting";
    }

    @Override
    public String description() {
        return "10,000 messages whose handlers wait a second each, all at the same time";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var stage = Stage.open();
                var filler = TidingsContender.at(stage.uri())) {
            var measured = new ArrayList<Measurement>();
            var settings = "";
            for (int round = 1; round <= plan.rounds(); round++) {
                ProgressLine.round(this, round, plan.rounds());
                filler.publish(new Pace(2, TidingsContender.WAITING / 2), new Tally());
                try (var worker = WorkerProcess.start(Library.WAITING, Place.of(stage.uri()))) {
                    settings = worker.consuming();
                    worker.consumeFromNow();
                    measured.add(worker.until(TidingsContender.WAITING));
                }
                stage.clear(Library.WAITING);
            }
            return List.of(ScenarioResult.alone(
                    name(),
                    description() + "; from the start of the consumer to the last handler's end, in a new JVM each.",
                    List.of(new Series("Tidings", settings, measured))));
        }
    }
}
