package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.kafka.Forwarding;
import dev.tidings.benchmarks.contender.kafka.Numbered;
import dev.tidings.benchmarks.contender.kafka.WaitingHandler;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.Rounds;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import dev.tidings.postgres.PostgresBroker;
import java.util.List;

/** Measures a forwarder whose sink is slow, beside one that has a single send under way. */
public final class BridgeWaiting implements Scenario {

    /** The usual forwarder gets so many times the events of the other, so that their turns have a similar length. */
    private static final int MORE_EVENTS = 30;

    @Override
    public String name() {
        return "bridge-waiting";
    }

    @Override
    public String description() {
        return "a forwarder whose sink takes 50 ms, beside one send at a time";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int events = (int) Math.ceil(plan.seconds() * 1_000 / WaitingHandler.WAIT_MILLIS);
        try (var database = DatabaseStage.open(plan)) {
            var place = database.queues(PostgresBroker.DEFAULT_SCHEMA);
            try (var alone = WorkerProcess.start(Library.SLOW_SINK_ALONE, place);
                    var usual = WorkerProcess.start(Library.SLOW_SINK, place)) {
                var baseline = competitor(Library.SLOW_SINK_ALONE, alone, database, place, events);
                var ours = competitor(Library.SLOW_SINK, usual, database, place, MORE_EVENTS * events);
                return List.of(ScenarioResult.ofRates(
                        name(),
                        description() + "; " + Numbered.KEYS + " subjects in turn. " + database.settings() + ".",
                        baseline.name(),
                        new Rounds(this, plan).of(List.of(baseline, ours))));
            }
        }
    }

    private static Competitor competitor(
            Library library, WorkerProcess worker, DatabaseStage database, Place place, int events) {
        worker.consume(); // declares the queue
        worker.until(0);
        return new Competitor(library.label(), worker.consuming(), () -> {
            database.forgetInbox(Schemas.READER);
            Forwarding.fill(place, events);
            worker.consume();
            var measured = worker.until(events);
            database.requireInInbox(events);
            return measured;
        });
    }
}
