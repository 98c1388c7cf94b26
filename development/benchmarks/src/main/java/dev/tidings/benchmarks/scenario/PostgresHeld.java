package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import dev.tidings.postgres.PostgresBroker;
import java.sql.Connection;
import java.util.List;
import java.util.Locale;

/** Measures commit to effect while a forgotten transaction keeps the deleted rows of outbox and queues. */
public final class PostgresHeld implements Scenario {

    private static final int MOST_PER_SECOND = 800;

    @Override
    public String name() {
        return "postgres-held";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: from commit to effect, before and while a transaction is held open";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var shared = SharedTurn.create();
                var worker =
                        WorkerProcess.start(Library.STARTER_ALONE, database.queues(PostgresBroker.DEFAULT_SCHEMA));
                var held = database.connection();
                var statement = held.createStatement()) {
            var turns = new DepositTurns(database, shared);
            Rounds.Turn fastest = () -> turns.take(worker, new Pace(plan.seconds(), 0), Variant.USUAL);
            var before = new Rounds(this, plan)
                    .of(List.of(new Competitor("before", worker.publishing(), fastest)))
                    .getFirst();

            held.setAutoCommit(false);
            held.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.execute("select pg_current_xact_id()");
            int perSecond = Math.clamp((long) (CommitToEffect.medianRate(before) / 2), 1, MOST_PER_SECOND);
            ProgressLine.tell(this, "holding a transaction for " + plan.heldSeconds() + " s");
            var steady = turns.take(worker, new Pace(plan.heldSeconds(), perSecond), Variant.USUAL);
            var aged = String.format(
                    Locale.ROOT,
                    "after %,d messages in %.0f s, which left %,d MB in the table of messages",
                    steady.messages(),
                    steady.nanos() / 1e9,
                    database.bytes("pg_total_relation_size", PostgresBroker.DEFAULT_SCHEMA + ".message") >> 20);
            var during = Rounds.allCounted(this, plan)
                    .of(List.of(new Competitor("still held", aged, fastest)))
                    .getFirst();
            held.rollback(); // fails if the server has ended the transaction early

            return List.of(ScenarioResult.ofRates(
                    name(),
                    description() + ". " + database.settings() + ".",
                    before.contender(),
                    List.of(before, during)));
        }
    }
}
