package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Appending;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the delay between an append and its handler, and how fast a new projection catches up if it wants a tenth of
 * the events.
 */
public final class EventHandling implements Scenario {

    private static final int PER_SECOND = 200;
    private static final Appending STEADY = new Appending(2, 1, 1_000);

    /** One event in this number has the wanted type; see {@link WorkerProcess#fill}. */
    private static final int WANTED = 10;

    /** Stores that look for new events themselves. The bare one only reads to the end. */
    private static final List<Library> PROJECTING = List.of(Library.EVENTS, Library.AXON, Library.PEKKO);

    @Override
    public String name() {
        return "event-handling";
    }

    @Override
    public String description() {
        return "from an append to its handler, and catching up with --backlog events of which a tenth is wanted";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        // Each part has its own database. Events of the first part would shorten the catch-up of some stores.
        try (var stage = Stage.open()) {
            return List.of(delay(plan, stage), catchUp(plan, stage));
        }
    }

    private ScenarioResult delay(BenchPlan plan, Stage stage) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var crew = Crew.of(PROJECTING, database.place(stage.uri()))) {
            return ScenarioResult.ofTails(
                    name() + " delay",
                    PER_SECOND
                            + " appends a second, handled in the same process: from when an append was due to its handler."
                            + " " + database.settings() + ".",
                    Library.EVENTS.label(),
                    new Rounds(this, plan).of(delays(plan, crew)));
        }
    }

    private ScenarioResult catchUp(BenchPlan plan, Stage stage) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var crew = Crew.of(EventAppends.STORES, database.place(stage.uri()))) {
            long began = System.nanoTime();
            var competitors = new ArrayList<Competitor>();
            for (var library : EventAppends.STORES) competitors.add(catchingUp(library, plan.backlog(), crew));
            database.tidy(EventAppends.TABLES);
            var explanation = String.format(
                    Locale.ROOT,
                    "%,d events, of which a projection wants a tenth: wanted events a second. It took %d s to append them all. %s.",
                    plan.backlog(),
                    (System.nanoTime() - began) / 1_000_000_000,
                    database.settings());
            return ScenarioResult.ofRates(
                    name() + " catch-up",
                    explanation,
                    Library.BARE_EVENTS.label(),
                    new Rounds(this, plan).of(competitors));
        }
    }

    private static List<Competitor> delays(BenchPlan plan, Crew crew) {
        return PROJECTING.stream()
                .map(library -> {
                    var worker = crew.worker(library);
                    var turn = new Delay(worker, plan.seconds());
                    return new Competitor(library.label(), worker.consuming(), turn::take);
                })
                .toList();
    }

    /** Each turn uses a new projection, which first catches up with the events of earlier turns. */
    private static final class Delay {

        private final WorkerProcess worker;
        private final double seconds;
        private long appended;

        Delay(WorkerProcess worker, double seconds) {
            this.worker = worker;
            this.seconds = seconds;
        }

        Measurement take() {
            worker.consume();
            worker.reach(appended);
            worker.restart();
            long events = worker.append(STEADY, new Pace(seconds, PER_SECOND)).messages();
            appended += events;
            return complete(worker.until(events), events);
        }
    }

    private static Competitor catchingUp(Library library, int events, Crew crew) {
        var worker = crew.worker(library);
        worker.fill(events);
        return new Competitor(library.label(), worker.consuming(), () -> {
            worker.consume();
            return complete(worker.until(events / WANTED), events / WANTED);
        });
    }

    private static Measurement complete(Measurement handled, long events) {
        if (handled.messages() < events)
            throw new BenchException("of " + events + " events " + handled.messages() + " were handled.");
        return handled;
    }
}
