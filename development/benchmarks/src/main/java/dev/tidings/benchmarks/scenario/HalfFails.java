package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Measures how much messages that always fail delay an equal number of good ones. */
public final class HalfFails implements Scenario {

    /**
     * Rates of the good messages, and of the failing ones, which are tried five times. The machine therefore handles
     * six times as many; the last rate needs nearly all of two CPUs.
     */
    private static final int[] PER_SECOND = {50, 100, 250};

    /** Lasts until the JIT compiler is done, which uses one of two CPUs until then. */
    private static final Pace WARM_UP = new Pace(45, 300);

    private static final String ALONE = "alone";

    @Override
    public String name() {
        return "half-fails";
    }

    @Override
    public String description() {
        return "how long a message takes that can be handled, alone and beside as many that fail for ever";
    }

    @Override
    public double usualSeconds() {
        return 10;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var healthy = TidingsContender.at(stage.uri());
                var broken = TidingsContender.broken(stage.uri());
                var reader = WorkerProcess.start(Library.REFUSING_BROKEN, database.place(stage.uri()))) {
            handled(WARM_UP, reader, healthy, broken);
            forget(stage, database);
            var outcomes = new ArrayList<ScenarioResult>();
            for (int perSecond : PER_SECOND) {
                var pace = new Pace(plan.seconds(), perSecond);
                var alone = new Competitor(ALONE, reader.consuming(), () -> handled(pace, reader, healthy));
                var beside = new Competitor("beside broken ones", reader.consuming(), () -> {
                    var measured = handled(pace, reader, healthy, broken);
                    forget(stage, database);
                    return measured;
                });
                outcomes.add(ScenarioResult.ofTails(
                        name() + " " + perSecond + "/s",
                        perSecond
                                + " messages a second that can be handled, and as many that never can: from when one"
                                + " that can was due to the end of its handler. " + database.settings() + ".",
                        ALONE,
                        new Rounds(this, plan).of(List.of(alone, beside))));
            }
            return outcomes;
        }
    }

    /** Removes messages that would otherwise be tried again in the next turn. */
    private static void forget(Stage stage, DatabaseStage database) throws Exception {
        stage.purge();
        database.execute("truncate " + Schemas.READER + ".unhandled");
    }

    /** @param publishers only the messages of the first one can be handled, and are counted */
    private static Measurement handled(Pace pace, WorkerProcess reader, TidingsContender... publishers)
            throws Exception {
        try (var all = Executors.newVirtualThreadPerTaskExecutor()) {
            reader.consume();
            var publishing = new ArrayList<Future<?>>();
            for (var publisher : publishers)
                publishing.add(all.submit(() -> {
                    publisher.publish(pace, new Tally());
                    return true;
                }));
            for (var each : publishing) each.get();
            return reader.until((long) (pace.seconds() * pace.perSecond()));
        }
    }
}
