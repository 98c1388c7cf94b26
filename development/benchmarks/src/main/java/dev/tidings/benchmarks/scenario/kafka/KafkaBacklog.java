package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.ProgressLine;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.List;

/** Drains a backlog that is larger than the heap, once. The worker ends if its heap overflows. */
public final class KafkaBacklog implements Scenario {

    private static final int STEPS = 10;

    @Override
    public String name() {
        return "kafka-backlog";
    }

    @Override
    public String description() {
        return "Kafka: a consumer with the inbox drains a long backlog in a heap of 256 MB";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int records = plan.backlog();
        try (var database = DatabaseStage.open(plan);
                var stage = KafkaStage.open(plan, KafkaStack.PARTITIONS, Load.EXCHANGE);
                var worker = WorkerProcess.start(Library.KAFKA_BACKLOG, database.place(stage.uri()))) {
            ProgressLine.tell(this, "publishing " + records + " records");
            stage.fill(records);
            worker.consume();
            long megabytes = largestHeap(this, worker, records);
            var measured = stage.finish(worker, records);
            database.requireInInbox(records);
            return List.of(ScenarioResult.alone(
                    name(),
                    description() + "; " + records + " records of " + Load.BODY_BYTES
                            + " bytes. After a full collection at each tenth, the heap held at most " + megabytes
                            + " MB. " + stage.settings() + ". " + database.settings() + ".",
                    List.of(new Series(Library.KAFKA_BACKLOG.label(), worker.consuming(), List.of(measured)))));
        }
    }

    /** Follows the worker to the last record, and returns megabytes. */
    static long largestHeap(Scenario scenario, WorkerProcess worker, long records) {
        long largest = 0;
        for (int step = 1; step <= STEPS; step++) {
            long wanted = records * step / STEPS;
            long handled = worker.reach(wanted).messages();
            if (handled < wanted) throw new BenchException("the consumer stands still after " + handled + " records.");
            long megabytes = worker.liveHeap() >> 20;
            ProgressLine.tell(scenario, handled + " handled, " + megabytes + " MB in the heap");
            largest = Math.max(largest, megabytes);
        }
        return largest;
    }
}
