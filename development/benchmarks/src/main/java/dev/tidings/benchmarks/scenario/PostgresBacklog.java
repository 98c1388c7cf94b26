package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.QueueContender;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.List;
import java.util.Locale;

/** Compares a consumer's rate on a long and a short queue in PostgreSQL. Each queue has its own tables. */
public final class PostgresBacklog implements Scenario {

    private static final String SHORT = "short_queue";
    private static final String LONG = "long_queue";
    private static final int LONGEST_TURN = 10_000;

    @Override
    public String name() {
        return "postgres-backlog";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: the rate of a consumer with a long backlog, beside a short one";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int turn = Math.min(LONGEST_TURN, Math.ceilDiv(plan.backlog(), 10));
        try (var database = DatabaseStage.open(plan);
                var few = WorkerProcess.start(Library.POSTGRES_QUEUE, database.queues(SHORT));
                var many = WorkerProcess.start(Library.POSTGRES_QUEUE, database.queues(LONG))) {
            var baseline = competitor(database, SHORT, few, turn, turn);
            return List.of(ScenarioResult.ofRates(
                    name(),
                    description() + ". A turn handles the first " + turn + " messages. " + database.settings() + ".",
                    baseline.name(),
                    new Rounds(this, plan)
                            .of(List.of(baseline, competitor(database, LONG, many, plan.backlog(), turn)))));
        }
    }

    /** Each turn first fills the queue up again. */
    private static Competitor competitor(
            DatabaseStage database, String schema, WorkerProcess worker, int waiting, int turn) {
        worker.consume(); // declares the queue
        worker.until(0);
        return new Competitor(String.format(Locale.ROOT, "%,d waiting", waiting), worker.consuming(), () -> {
            int left = Integer.parseInt(database.text("select sum(waiting) from " + schema + ".depths()"));
            QueueContender.fill(database.place(Place.queuesIn(schema)), waiting - left);
            database.forgetInbox(Schemas.READER);
            var measured = DatabaseCpu.during(database, () -> {
                worker.consume();
                return worker.reach(turn);
            });
            worker.until(0);
            if (measured.messages() < turn)
                throw new BenchException("only " + measured.messages() + " of " + turn + " messages were handled.");
            return measured;
        });
    }
}
