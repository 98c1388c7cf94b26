package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.kafka.Forwarding;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.ProgressLine;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import dev.tidings.postgres.PostgresBroker;
import java.util.List;

/** Forwards a backlog that is larger than the heap, once. The worker ends if its heap overflows. */
public final class BridgeBacklog implements Scenario {

    @Override
    public String name() {
        return "bridge-backlog";
    }

    @Override
    public String description() {
        return "a forwarder drains a long backlog from PostgreSQL to Kafka in a heap of 256 MB";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int events = plan.backlog();
        try (var database = DatabaseStage.open(plan);
                var stage = KafkaStage.open(plan, KafkaStack.PARTITIONS, Load.EXCHANGE)) {
            var place = database.queues(PostgresBroker.DEFAULT_SCHEMA).at(stage.uri());
            try (var worker = WorkerProcess.start(Library.FORWARDER_BACKLOG, place)) {
                worker.consume(); // declares the queue
                worker.until(0);
                ProgressLine.tell(this, "publishing " + events + " events");
                Forwarding.fill(place, events);
                worker.consume();
                long megabytes = KafkaBacklog.largestHeap(this, worker, events);
                var measured = worker.until(events);
                database.requireInInbox(events);
                return List.of(ScenarioResult.alone(
                        name(),
                        description() + "; " + events + " events of " + Load.BODY_BYTES
                                + " bytes. After a full collection at each tenth, the heap held at most " + megabytes
                                + " MB. " + stage.settings() + ". " + database.settings() + ".",
                        List.of(new Series(Library.FORWARDER_BACKLOG.label(), worker.consuming(), List.of(measured)))));
            }
        }
    }
}
