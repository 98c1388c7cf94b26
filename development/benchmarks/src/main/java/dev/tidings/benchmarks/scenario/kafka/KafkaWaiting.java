package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.kafka.Numbered;
import dev.tidings.benchmarks.contender.kafka.WaitingHandler;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.Rounds;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.List;

/** Measures handlers that wait for something slow, on one partition and in the order of each key. */
public final class KafkaWaiting implements Scenario {

    /** Tidings gets so many times the records of the listener, so that their turns have a similar length. */
    private static final int MORE_RECORDS = 20;

    @Override
    public String name() {
        return "kafka-waiting";
    }

    @Override
    public String description() {
        return "Kafka: ordered handlers that wait 50 ms on one partition, beside @KafkaListener";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), Library.KAFKA_WAITING.label(), 10));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int records = (int) Math.ceil(plan.seconds() * 1_000 / WaitingHandler.WAIT_MILLIS);
        try (var database = DatabaseStage.open(plan);
                var stage = KafkaStage.open(plan, 1, Load.EXCHANGE);
                var spring = WorkerProcess.start(Library.KAFKA_WAITING_LISTENER, Place.of(stage.uri()));
                var tidings = WorkerProcess.start(Library.KAFKA_WAITING, database.place(stage.uri()))) {
            var baseline = new Competitor(
                    Library.KAFKA_WAITING_LISTENER.label(), spring.consuming(), () -> turn(stage, spring, records));
            var ours = new Competitor(Library.KAFKA_WAITING.label(), tidings.consuming(), () -> {
                database.forgetInbox(Schemas.READER);
                var measured = turn(stage, tidings, MORE_RECORDS * records);
                database.requireInInbox(MORE_RECORDS * records);
                return measured;
            });
            return List.of(ScenarioResult.ofRates(
                    name(),
                    description() + "; " + Numbered.KEYS
                            + " keys at random, from the first handler's start to the last one's end. "
                            + stage.settings() + ". " + database.settings() + ".",
                    baseline.name(),
                    new Rounds(this, plan).of(List.of(baseline, ours))));
        }
    }

    /** Both contenders use one group, so each goes on behind the records of the other. */
    private static Measurement turn(KafkaStage stage, WorkerProcess worker, int records) throws Exception {
        stage.fill(records);
        worker.consume();
        return stage.finish(worker, records);
    }
}
