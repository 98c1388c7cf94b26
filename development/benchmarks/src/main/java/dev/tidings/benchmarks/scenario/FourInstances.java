package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.ServiceContender;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.service.SpringStack;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.service.WithScheduler;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.postgres.PostgresBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The measurement of {@link PostgresEffect} with four instances of each application. */
public final class FourInstances implements Scenario.InSteps {

    private static final int PER_SECOND = 300;
    private static final String ORDERED = ", ordered";

    @Override
    public String name() {
        return "four-instances";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: from commit to effect with four instances, beside four of db-scheduler";
    }

    @Override
    public void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var shared = SharedTurn.create();
                var crew = new Crew()) {
            database.execute(SpringStack.TABLES);
            database.execute(WithScheduler.TABLE);
            var place = database.queues(PostgresBroker.DEFAULT_SCHEMA);
            var turns = new DepositTurns(database, shared);
            var ours = new ArrayList<>(List.of(crew.add(Library.FOUR_STARTERS, place)));
            var release = plan.releaseWithAllTransports();
            if (release != null) ours.add(crew.add(Library.FOUR_STARTERS, database.queuesOfRelease(plan), release));
            var scheduler = crew.add(Library.FOUR_SCHEDULERS, place);
            var fastest = new ArrayList<>(List.of(
                    PostgresEffect.entrant(scheduler, ", woken", Variant.USUAL, turns),
                    PostgresEffect.entrant(scheduler, ", polling", Variant.POLLING, turns)));
            for (var each : ours) fastest.add(PostgresEffect.entrant(each, "", Variant.USUAL, turns));
            var rates = Entrant.atTopRate(this, plan, fastest);
            results.accept(ScenarioResult.ofRates(
                    name(),
                    description() + ". The instances share one JVM, and have " + ServiceContender.POOL_OF_SEVERAL
                            + " connections each. " + database.settings() + ".",
                    CommitToEffect.fastestOther(rates),
                    rates));

            var prefix = Library.ONE_STARTER.schemaPrefix();
            database.migrate(prefix + Schemas.SCHEMA);
            ours.addFirst(crew.add(Library.ONE_STARTER, database.queues(prefix + PostgresBroker.DEFAULT_SCHEMA)));
            var ordered = ours.stream()
                    .map(each -> PostgresEffect.entrant(each, ORDERED, Variant.ORDERED, turns))
                    .toList();
            results.accept(ScenarioResult.ofMedians(
                    name() + " latency",
                    CommitToEffect.ofLatencies(PER_SECOND),
                    ordered.getFirst().name(),
                    Entrant.atRate(PER_SECOND, this, plan, List.of(), ordered)));
        }
    }
}
