package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Appending;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast events are appended, and how fast they are read from the first one. */
public final class EventAppends implements Scenario {

    /** The compared event stores. */
    static final List<Library> STORES = List.of(Library.BARE_EVENTS, Library.EVENTS, Library.AXON, Library.PEKKO);

    /** Axon is the fastest of the other libraries. */
    private static final List<Library> MAIN = List.of(Library.BARE_EVENTS, Library.EVENTS, Library.AXON);

    /** The tables of {@link #STORES}. */
    static final String[] TABLES = {
        "tidings.event", "bare.event", "axon.domainevententry", "pekko.event_journal", "pekko.event_tag"
    };

    @Override
    public String name() {
        return "events";
    }

    @Override
    public String description() {
        return "appends to the event store, and a projection that catches up, beside other event stores and bare rows";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.bestOfAll("append", name(), Library.EVENTS.label()));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open()) {
            var place = database.place(stage.uri());
            var libraries = new ArrayList<>(plan.goalsOnly() ? MAIN : STORES);
            libraries.add(Library.COMMITTING_EVENTS);
            try (var crew = Crew.of(libraries, place).withPrevious(List.of(Library.EVENTS), place, plan)) {
                return measure(crew.members(), plan, database);
            }
        }
    }

    private List<ScenarioResult> measure(List<Crew.Member> members, BenchPlan plan, DatabaseStage database)
            throws Exception {
        var appending = new ArrayList<Competitor>();
        var reading = new ArrayList<Competitor>();
        for (var member : members) {
            var worker = member.worker();
            appending.add(new Competitor(
                    member.name(), worker.publishing(), () -> worker.publish(new Pace(plan.seconds(), 0))));
            reading.add(new Competitor(member.name(), worker.consuming(), () -> worker.consumeFor(plan.seconds())));
        }
        var rounds = new Rounds(this, plan);
        var baseline = Library.BARE_EVENTS.label();
        var settings = database.settings() + ".";
        var appended = ScenarioResult.ofRates(
                name(),
                "Events appended a second: " + Appending.USUAL.text() + ". " + settings,
                baseline,
                rounds.of(appending));
        if (plan.goalsOnly()) return List.of(appended);
        database.tidy(TABLES);
        database.tidy(Schemas.READER + ".event");
        if (plan.release() != null) database.tidy(Schemas.PREVIOUS + "tidings.event");
        var read = ScenarioResult.ofRates(
                name() + " read", "Events read a second from the first on. " + settings, baseline, rounds.of(reading));
        return List.of(appended, read);
    }
}
