package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.service.SpringStack;
import dev.tidings.benchmarks.service.WithScheduler;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import dev.tidings.postgres.PostgresBroker;
import java.util.Comparator;
import java.util.List;

/** Measures the way from a commit to its effect within one Spring Boot application that has only a database. */
public final class PostgresEffect implements Scenario {

    private static final List<Library> LIBRARIES =
            List.of(Library.MODULITH_ALONE, Library.DB_SCHEDULER, Library.STARTER_ALONE);

    private static final String TIDINGS = Library.STARTER_ALONE.label();
    private static final String QUEUES = PostgresBroker.DEFAULT_SCHEMA;

    private static final String UNSETTLED =
            "select exists (select from %s) or exists (select from %s) or exists (select from %s.message)"
                    .formatted(SpringStack.PUBLICATIONS, WithScheduler.TASKS, QUEUES);

    @Override
    public String name() {
        return "postgres-effect";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: from commit to effect, beside Spring Modulith and db-scheduler";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), TIDINGS, 1.5));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var shared = SharedTurn.create()) {
            database.execute(SpringStack.TABLES);
            database.execute(WithScheduler.TABLE);
            try (var crew = Crew.of(LIBRARIES, database.queues(QUEUES))) {
                return measure(plan, crew, new DepositTurns(database, shared));
            }
        }
    }

    private List<ScenarioResult> measure(BenchPlan plan, Crew crew, DepositTurns turns) throws Exception {
        var rates = new Rounds(this, plan).of(at(new Pace(plan.seconds(), 0), crew, turns));
        var best = rates.stream()
                .filter(series -> !series.contender().equals(TIDINGS))
                .max(Comparator.comparingDouble(CommitToEffect::medianRate))
                .orElseThrow();
        double lowest =
                rates.stream().mapToDouble(CommitToEffect::medianRate).min().orElseThrow();
        int half = Math.max(1, (int) (lowest / 2));
        var latencies = Rounds.allCounted(this, plan).of(at(new Pace(plan.seconds(), half), crew, turns));
        return List.of(
                ScenarioResult.ofRates(
                        name(),
                        description() + ". The load of commit-to-effect in one JVM; the baseline is the fastest other"
                                + " contender. "
                                + turns.database().settings() + ".",
                        best.contender(),
                        rates),
                ScenarioResult.ofMedians(
                        name() + " latency",
                        half + " events a second, half of the lowest rate: from when a transaction was due until its"
                                + " effect has committed.",
                        Library.MODULITH_ALONE.label(),
                        latencies));
    }

    private static List<Competitor> at(Pace pace, Crew crew, DepositTurns turns) {
        var scheduler = crew.worker(Library.DB_SCHEDULER);
        return List.of(
                competitor(Library.MODULITH_ALONE.label(), crew.worker(Library.MODULITH_ALONE), pace, false, turns),
                competitor(Library.DB_SCHEDULER.label() + ", woken", scheduler, pace, false, turns),
                competitor(Library.DB_SCHEDULER.label() + ", polling", scheduler, pace, true, turns),
                competitor(TIDINGS, crew.worker(Library.STARTER_ALONE), pace, false, turns));
    }

    private static Competitor competitor(
            String name, WorkerProcess worker, Pace pace, boolean batched, DepositTurns turns) {
        return new Competitor(name, worker.publishing(), () -> {
            var measured = turns.take(worker, pace, batched);
            tidy(turns.database());
            return measured;
        });
    }

    /** Waits first, because each library deletes its row after the effect. */
    private static void tidy(DatabaseStage database) throws Exception {
        long deadline = System.nanoTime() + Load.PATIENCE.toNanos();
        while (database.text(UNSETTLED).equals("t")) {
            if (System.nanoTime() - deadline > 0)
                throw new BenchException("a contender has kept rows of events that have taken effect.");
            Thread.sleep(10);
        }
        database.execute("truncate " + SpringStack.PUBLICATIONS);
        database.execute("truncate " + WithScheduler.TASKS);
        database.tidy(Schemas.SCHEMA + ".outbox", QUEUES + ".message", QUEUES + ".taken", QUEUES + ".mark");
    }
}
