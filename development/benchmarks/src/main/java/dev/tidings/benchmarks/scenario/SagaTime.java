package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.saga.Orders;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import java.util.ArrayList;
import java.util.List;

/** Compares a saga with handlers that send the same messages, and with Eventuate. */
public final class SagaTime implements Scenario {

    private static final Library BASELINE = Library.HOPS;
    private static final List<Library> LIBRARIES = List.of(Library.SAGA, BASELINE, Library.EVENTUATE);

    @Override
    public String name() {
        return "saga";
    }

    @Override
    public String description() {
        return "orders over three participants by a saga, beside the same hops by hand: how long one takes";
    }

    @Override
    public double usualSeconds() {
        return 10;
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), Library.SAGA.label(), 1));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var crew = Crew.of(LIBRARIES, database.place(stage.uri()))
                        .withPrevious(List.of(Library.SAGA), database.place(stage.uri()), plan)) {
            var competitors = new ArrayList<Competitor>();
            for (var member : crew.members()) {
                var worker = member.worker();
                competitors.add(new Competitor(member.name(), worker.publishing(), () -> {
                    database.forgetOrders();
                    if (member.isPrevious()) database.forgetSagas(member.own(Schemas.SCHEMA));
                    return worker.publish(new Pace(plan.seconds(), 0));
                }));
            }
            var explanation = description() + ", from the transaction that places it to the event that it is completed;"
                    + " at most " + Orders.UNDER_WAY + " under way. An order counts as one message. "
                    + database.settings() + ".";
            var series = new Rounds(this, plan).of(competitors);
            requireOrders(series);
            return List.of(ScenarioResult.ofTimes(name(), explanation, BASELINE.label(), series));
        }
    }

    /** Rejects turns without a completed order, because they have no time. */
    private static void requireOrders(List<Series> series) {
        for (var each : series)
            if (each.rounds().stream().anyMatch(round -> round.messages() == 0))
                throw new BenchException("no order of " + each.contender()
                        + " came to its end in a turn. Let it have the machine to itself, or give it more --seconds.");
    }
}
