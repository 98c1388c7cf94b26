package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Appending;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.List;
import java.util.function.BiFunction;

/** Measures how fast events are appended, and how fast they are read from the first one. */
public final class EventAppends implements Scenario {

    /** The compared event stores. */
    static final List<Library> STORES = List.of(Library.BARE_EVENTS, Library.EVENTS, Library.AXON, Library.PEKKO);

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
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open()) {
            var place = database.place(stage.uri());
            if (!plan.previous().isEmpty())
                try (var releases = Releases.of(Library.EVENTS, place, plan)) {
                    return measure(releases::competitors, plan, database);
                }
            try (var crew = Crew.of(STORES, place)) {
                return measure(
                        competitor -> STORES.stream()
                                .map(library -> competitor.apply(library.label(), crew.worker(library)))
                                .toList(),
                        plan,
                        database);
            }
        }
    }

    /** The compared workers, with the baseline first. */
    private interface Field {
        List<Competitor> competitors(BiFunction<String, WorkerProcess, Competitor> competitor);
    }

    private List<ScenarioResult> measure(Field field, BenchPlan plan, DatabaseStage database) throws Exception {
        var appending = field.competitors((name, worker) ->
                new Competitor(name, worker.publishing(), () -> worker.publish(new Pace(plan.seconds(), 0))));
        var reading = field.competitors(
                (name, worker) -> new Competitor(name, worker.consuming(), () -> worker.consumeFor(plan.seconds())));
        boolean isBesideOthers = plan.previous().isEmpty();
        var rounds = isBesideOthers ? new Rounds(this, plan) : Rounds.fullyWarmed(this, plan);
        var baseline = appending.getFirst().name();
        var settings = database.settings() + ".";
        var appended = ScenarioResult.ofRates(
                name(),
                "Events appended a second: " + Appending.USUAL.text() + ". " + settings,
                baseline,
                rounds.of(appending));
        database.tidy(isBesideOthers ? TABLES : new String[] {"tidings.event"});
        var read = ScenarioResult.ofRates(
                name() + " read", "Events read a second from the first on. " + settings, baseline, rounds.of(reading));
        return List.of(appended, read);
    }
}
