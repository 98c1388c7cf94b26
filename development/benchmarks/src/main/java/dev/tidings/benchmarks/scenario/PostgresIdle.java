package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.saga.SizedService.Figure;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.postgres.PostgresBroker;
import java.util.List;
import java.util.Locale;

/** Counts the statements that queues in PostgreSQL add to the large service of {@link Size} while it is idle. */
public final class PostgresIdle implements Scenario {

    private static final int QUEUES = 200;

    @Override
    public String name() {
        return "postgres-idle";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: their statements in an idle service with " + QUEUES + " queues";
    }

    /** Two samples of the queues' depths. */
    @Override
    public double usualSeconds() {
        return 20;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var fleet = new Fleet(database.queues(PostgresBroker.DEFAULT_SCHEMA), Schemas.SCHEMA, QUEUES)) {
            double start = fleet.grow();
            idle(plan, fleet); // the last statements of the start do not count
            long began = System.nanoTime();
            long others = fleet.sum(Figure.STATEMENTS);
            var series = Rounds.allCounted(this, plan)
                    .of(List.of(new Competitor(
                            "transport", "", () -> DatabaseCpu.during(database, () -> idle(plan, fleet)))));
            var explanation = String.format(
                    Locale.ROOT,
                    "%s. A message is a statement of the transport. CPU times include the"
                            + " store, which runs %.1f more statements a second. The service has %d MB of heap after a"
                            + " collection with %s, and starts in %.1f s. %s.",
                    description(),
                    (fleet.sum(Figure.STATEMENTS) - others) * 1e9 / (System.nanoTime() - began),
                    fleet.most(Figure.HEAP) >> 20,
                    Fleet.HEAP,
                    start,
                    database.settings());
            return List.of(ScenarioResult.alone(name(), explanation, series));
        }
    }

    private static Measurement idle(BenchPlan plan, Fleet fleet) throws InterruptedException {
        long statements = fleet.sum(Figure.BROKER_STATEMENTS);
        long cpu = fleet.cpuNanos();
        long began = System.nanoTime();
        Thread.sleep((long) (plan.seconds() * 1e3));
        return Measurement.ofProgram(
                fleet.sum(Figure.BROKER_STATEMENTS) - statements,
                System.nanoTime() - began,
                fleet.cpuNanos() - cpu,
                Measurement.UNKNOWN);
    }
}
