package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.List;
import java.util.concurrent.Executors;

/** Measures the time from a commit to the handler, while long transactions commit in any order. */
public final class OutboxLatency implements Scenario {

    private static final int PER_SECOND = 500;
    private static final int INSTANCES = 2;

    @Override
    public String name() {
        return "outbox-latency";
    }

    @Override
    public String description() {
        return PER_SECOND
                + " transactions a second, each open for 1 to 100 ms, by two instances: from the commit to the"
                + " handler";
    }

    @Override
    public double usualSeconds() {
        return 10;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var one = WorkerProcess.start(Library.SLOW_COMMITS, database.place(stage.uri()));
                var other = WorkerProcess.start(Library.SLOW_COMMITS, database.place(stage.uri()));
                var reader = WorkerProcess.start(Library.READING, database.place(stage.uri()))) {
            var competitor = new Competitor("Tidings", one.publishing() + "; " + reader.consuming(), () -> {
                reader.consume();
                var handled = reader.until(publish(new Pace(plan.seconds(), PER_SECOND / INSTANCES), one, other));
                stage.clear(Library.TIDINGS);
                return handled;
            });
            return List.of(ScenarioResult.alone(
                    name(),
                    description() + ", in a third process. The time runs from just before the row is inserted, so the"
                            + " commit is in it. " + database.settings() + ".",
                    new Rounds(this, plan).of(List.of(competitor))));
        }
    }

    /** @return number of commits of both workers */
    private static long publish(Pace pace, WorkerProcess one, WorkerProcess other) throws Exception {
        try (var both = Executors.newVirtualThreadPerTaskExecutor()) {
            var first = both.submit(() -> one.publish(pace));
            var second = both.submit(() -> other.publish(pace));
            return first.get().messages() + second.get().messages();
        }
    }
}
