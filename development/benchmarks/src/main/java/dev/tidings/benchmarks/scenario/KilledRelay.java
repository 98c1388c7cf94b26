package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.postgres.PostgresBroker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Measures the latency of an instance's new events, directly after the instance with the active relay has died. */
public final class KilledRelay implements Scenario {

    /** Each turn has a new JVM, which must keep up before its code is compiled. */
    private static final int PER_SECOND = 100;

    @Override
    public String name() {
        return "postgres-kill";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: from commit to effect, after kill -9 of the instance with the active relay";
    }

    /** A turn ends before the leases of the dead relay do. */
    @Override
    public double usualSeconds() {
        return 3;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var shared = SharedTurn.create();
                var crew = new Crew()) {
            var turns = new DepositTurns(database, shared);
            var competitors = new ArrayList<Competitor>();
            var place = database.queues(PostgresBroker.DEFAULT_SCHEMA);
            competitors.add(competitor(() -> crew.add(Library.STARTER_ALONE, place), turns, plan));
            var release = plan.releaseWithAllTransports();
            if (release != null) {
                var earlier = database.queuesOfRelease(plan);
                competitors.add(competitor(() -> crew.add(Library.STARTER_ALONE, earlier, release), turns, plan));
            }
            return List.of(ScenarioResult.alone(
                    name(),
                    description() + ". The survivor publishes " + CommitToEffect.ofLatencies(PER_SECOND),
                    Rounds.allCounted(this, plan).of(competitors)));
        }
    }

    /** The survivor of a turn dies in the next one. */
    private static Competitor competitor(Supplier<Crew.Member> start, DepositTurns turns, BenchPlan plan) {
        var database = turns.database();
        var first = start.get();
        var store = first.own(Schemas.SCHEMA);
        var running = new ArrayDeque<>(List.of(first.worker()));
        var pace = new Pace(plan.seconds(), PER_SECOND);
        return new Competitor(first.name(), first.worker().publishing(), () -> {
            var active = database.activeRelays(store);
            running.add(start.get().worker());
            turns.begin(Variant.USUAL, Long.MAX_VALUE);
            running.getLast().publish(new Pace(2 * plan.seconds(), 2 * PER_SECOND)); // its warm-up
            database.awaitEmpty(store + ".outbox", first.own(PostgresBroker.DEFAULT_SCHEMA) + ".message");
            turns.begin(Variant.USUAL, 0);
            var last = database.activeRelays(store);
            var victim = active.equals(last) ? running.removeFirst() : running.removeLast();
            victim.kill();
            var measured = turns.measure(running.getFirst(), pace);
            database.awaitEmpty(store + ".outbox", first.own(PostgresBroker.DEFAULT_SCHEMA) + ".message");
            database.await("bool_and(owner <> '" + last + "') from " + store + ".outbox_lane");
            return measured;
        });
    }
}
