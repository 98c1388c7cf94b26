package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.report.Timeline;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.ArrayList;
import java.util.List;

/** Checks that a service with a small heap can handle a much larger backlog. */
public final class Drain implements Scenario {

    private static final double FILLING_SECONDS = 10;
    private static final long EVERY_MILLIS = 5_000;

    @Override
    public String name() {
        return "drain";
    }

    @Override
    public String description() {
        return "heap and age while services of 512 MB work off --backlog messages in an outbox and in a queue";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int messages = plan.backlog();
        var timelines = new ArrayList<Timeline>();
        var series = new ArrayList<Series>();
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var filler = TidingsContender.at(stage.uri())) {
            var place = database.place(stage.uri());
            database.fill(0, messages);
            database.execute("analyze tidings.outbox");
            try (var relay = WorkerProcess.start(Library.MONITORED_OUTBOX, place)) {
                series.add(drain("outbox", relay, messages, timelines));
            }
            stage.purge();
            var filled = new Tally();
            while (filled.messages() < messages) filler.publish(new Pace(FILLING_SECONDS, 0), filled);
            try (var consumer = WorkerProcess.start(Library.MONITORED_ONCE, place)) {
                series.add(drain("queue", consumer, filled.messages(), timelines));
            }
            return List.of(ScenarioResult.alone(name(), description() + ". " + database.settings() + ".", series)
                    .over(timelines));
        }
    }

    private Series drain(String where, WorkerProcess worker, long messages, List<Timeline> timelines)
            throws InterruptedException {
        var timeline = new Timeline(where);
        timelines.add(timeline);
        long began = System.nanoTime();
        long progress = began;
        long done = 0;
        worker.consume();
        while (done < messages && System.nanoTime() - progress < Load.PATIENCE.toNanos()) {
            Thread.sleep(EVERY_MILLIS);
            var vitals = worker.vitals();
            var oldest = vitals.oldestMillis();
            timeline.add(
                    (System.nanoTime() - began) / 1e9, vitals.heapBytes(), oldest == null ? Double.NaN : oldest / 1e3);
            long now = worker.soFar().messages();
            if (now > done) progress = System.nanoTime();
            done = now;
        }
        Measurement measured = worker.until(messages);
        if (measured.messages() < messages)
            throw new BenchException(
                    "of " + messages + " messages in the " + where + " " + measured.messages() + " went.");
        return new Series(where, worker.consuming(), List.of(measured));
    }
}
