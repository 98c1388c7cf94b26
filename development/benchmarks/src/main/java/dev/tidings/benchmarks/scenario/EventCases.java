package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Appending;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;

/** Measures appends for different numbers of writers, events and streams. */
public final class EventCases implements Scenario {

    private static final int MANY = Appending.MOST_WRITERS;
    private static final String PLAIN = "append";

    private static final List<Appending> CASES = List.of(
            new Appending(1, 1, 1_000),
            new Appending(8, 1, 1_000),
            new Appending(MANY, 1, 1_000),
            new Appending(1, 10, 1_000),
            new Appending(8, 10, 1_000),
            new Appending(MANY, 10, 1_000),
            new Appending(8, 1, 0),
            new Appending(8, 1, 1));

    @Override
    public String name() {
        return "event-cases";
    }

    @Override
    public String description() {
        return "appends of 1 and 10 events by 1, 8 and 32 writers, to new streams and to a single one, in all event stores; enrolments";
    }

    @Override
    public double usualSeconds() {
        return 3;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var crew = Crew.of(EventAppends.STORES, database.place(stage.uri()))) {
            var results = new ArrayList<ScenarioResult>();
            for (var each : CASES) {
                var rounds = results.isEmpty() ? new Rounds(this, plan) : Rounds.allCounted(this, plan);
                results.add(ScenarioResult.ofRates(
                        name(),
                        each.text() + ": events a second. " + database.settings() + ".",
                        Library.BARE_EVENTS.label(),
                        rounds.of(competitors(each, plan, crew))));
            }
            results.add(ScenarioResult.ofRates(
                    name(),
                    "A decision about a course and a student, by 8 writers, beside plain appends: transactions a second. "
                            + database.settings() + ".",
                    PLAIN,
                    Rounds.allCounted(this, plan).of(decisions(plan, crew.worker(Library.EVENTS)))));
            return results;
        }
    }

    /**
     * Compares decisions with plain appends. Each turn uses new courses, because a decision reads all events of its
     * course.
     */
    private static List<Competitor> decisions(BenchPlan plan, WorkerProcess worker) {
        var pace = new Pace(plan.seconds(), 0);
        var apart = new Appending(8, 1, 0);
        return List.of(
                new Competitor(PLAIN, "an event for a new stream", () -> worker.append(apart, pace)),
                new Competitor("decision", "a new course each time", () -> worker.enrol(apart, pace)),
                new Competitor(
                        "one popular course",
                        "each decision waits for the one before, and reads its event, too",
                        () -> worker.enrol(new Appending(8, 1, 1), pace)));
    }

    private static List<Competitor> competitors(Appending appending, BenchPlan plan, Crew crew) {
        return EventAppends.STORES.stream()
                .map(library -> new Competitor(
                        library.label(),
                        crew.worker(library).publishing(),
                        () -> crew.worker(library).append(appending, new Pace(plan.seconds(), 0))))
                .toList();
    }
}
