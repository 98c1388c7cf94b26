package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.eventstore.EventStoreContender;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast events are appended. */
public final class EventAppends implements Scenario {

    /** The compared event stores. */
    private static final List<Library> STORES =
            List.of(Library.BARE_EVENTS, Library.EVENTS, Library.AXON, Library.COMMITTING_EVENTS);

    @Override
    public String name() {
        return "events";
    }

    @Override
    public String description() {
        return "appends to the event store, beside Axon and bare rows";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.bestOfAll("append", name(), Library.EVENTS.label()));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var crew = Crew.of(STORES, database.place(stage.uri()))
                        .withPrevious(List.of(Library.EVENTS), database.place(stage.uri()), plan)) {
            var competitors = new ArrayList<Competitor>();
            for (var member : crew.members()) {
                var worker = member.worker();
                competitors.add(new Competitor(
                        member.name(), worker.publishing(), () -> worker.publish(new Pace(plan.seconds(), 0))));
            }
            var explanation =
                    "Events appended a second: " + EventStoreContender.LOAD + ". " + database.settings() + ".";
            return List.of(ScenarioResult.ofRates(
                    name(), explanation, Library.BARE_EVENTS.label(), new Rounds(this, plan).of(competitors)));
        }
    }
}
