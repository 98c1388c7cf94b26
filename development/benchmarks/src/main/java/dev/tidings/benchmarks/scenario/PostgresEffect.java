package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.service.Service;
import dev.tidings.benchmarks.service.SpringStack;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.service.WithScheduler;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.postgres.PostgresBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures the way from a commit to its effect within one Spring Boot application that has only a database. */
public final class PostgresEffect implements Scenario.InSteps {

    private static final int PER_SECOND = 440;
    private static final String BATCHED = ", batched(" + Service.BATCH + ")";
    private static final String TIDINGS = Library.STARTER_ALONE.label();
    private static final String QUEUES = PostgresBroker.DEFAULT_SCHEMA;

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
        return List.of(
                Goal.of(name(), name(), TIDINGS, 0.8), Goal.of(name() + ", batched", name(), TIDINGS + BATCHED, 1.2));
    }

    @Override
    public void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var shared = SharedTurn.create();
                var crew = new Crew()) {
            database.execute(SpringStack.TABLES);
            database.execute(WithScheduler.TABLE);
            var place = database.queues(QUEUES);
            var turns = new DepositTurns(database, shared);
            var scheduler = crew.add(Library.DB_SCHEDULER, place);
            var usual = new ArrayList<>(List.of(
                    entrant(crew.add(Library.MODULITH_ALONE, place), "", Variant.USUAL, turns),
                    entrant(scheduler, ", woken", Variant.USUAL, turns),
                    entrant(scheduler, ", polling", Variant.POLLING, turns)));
            var ours = new ArrayList<>(List.of(crew.add(Library.STARTER_ALONE, place)));
            var release = plan.releaseWithAllTransports();
            if (release != null) ours.add(crew.add(Library.STARTER_ALONE, database.queuesOfRelease(plan), release));
            for (var each : ours) usual.add(entrant(each, "", Variant.USUAL, turns));

            var withBatches = new ArrayList<>(usual);
            for (var each : ours) withBatches.add(entrant(each, BATCHED, Variant.BATCHED, turns));
            var rates = Entrant.atTopRate(this, plan, withBatches);
            results.accept(ScenarioResult.ofRates(
                    name(),
                    description() + ". The load of commit-to-effect in one JVM; the baseline is the fastest other"
                            + " contender. " + database.settings() + ".",
                    CommitToEffect.fastestOther(rates),
                    rates));

            var ordered = ours.stream()
                    .map(each -> entrant(each, ", ordered", Variant.ORDERED, turns))
                    .toList();
            results.accept(ScenarioResult.ofMedians(
                    name() + " latency",
                    CommitToEffect.ofLatencies(PER_SECOND),
                    Library.MODULITH_ALONE.label(),
                    Entrant.atRate(PER_SECOND, this, plan, usual, ordered)));
        }
    }

    static Entrant entrant(Crew.Member member, String suffix, Variant variant, DepositTurns turns) {
        return new Entrant(member.name(suffix), member.worker().publishing() + suffix, pace -> {
            var measured = turns.take(member.worker(), pace, variant);
            tidy(turns.database(), member.own(Schemas.SCHEMA), member.own(QUEUES));
            return measured;
        });
    }

    /** Waits first, because each library deletes its row after the effect. */
    private static void tidy(DatabaseStage database, String store, String queues) throws Exception {
        database.awaitEmpty(SpringStack.PUBLICATIONS, WithScheduler.TASKS, store + ".outbox", queues + ".message");
        database.execute("truncate " + SpringStack.PUBLICATIONS);
        database.execute("truncate " + WithScheduler.TASKS);
        database.tidy(store + ".outbox", queues + ".message", queues + ".taken", queues + ".mark");
    }
}
