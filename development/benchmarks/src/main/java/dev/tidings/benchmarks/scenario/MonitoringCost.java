package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.ArrayList;
import java.util.List;

/** Compares Tidings with and without metrics and traces. */
public final class MonitoringCost implements Scenario {

    @Override
    public String name() {
        return "monitoring";
    }

    @Override
    public String description() {
        return "publish, consume, once and outbox, without monitoring and with metrics and a tenth of all traces";
    }

    /** One turn of a worker. */
    private interface Work {
        Measurement by(WorkerProcess worker, Library library) throws Exception;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        var results = new ArrayList<ScenarioResult>();
        try (var stage = Stage.open();
                var filler = TidingsContender.at(stage.uri())) {
            var place = Place.of(stage.uri());
            results.add(compare(
                    plan,
                    "publish",
                    place,
                    List.of(Library.TIDINGS, Library.CARRYING, Library.MONITORED),
                    (worker, library) -> {
                        var measured = worker.publish(new Pace(plan.seconds(), 0));
                        stage.purge();
                        return measured;
                    }));
            results.add(compare(
                    plan, "consume", place, List.of(Library.TIDINGS, Library.MONITORED), (worker, library) -> {
                        var filled = new Tally();
                        filler.publish(new Pace(plan.seconds(), 0), filled);
                        worker.consume();
                        var measured = worker.until(filled.messages());
                        stage.clear(library);
                        return measured;
                    }));
        }
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var filler = TidingsContender.at(stage.uri())) {
            var place = database.place(stage.uri());
            results.add(compare(
                    plan, "once", place, List.of(Library.ONCE, Library.MONITORED_ONCE), (worker, library) -> {
                        filler.publish(new Pace(plan.seconds(), 0), new Tally());
                        database.forgetInboxes();
                        var measured = worker.consumeFor(plan.seconds());
                        stage.purge();
                        return measured;
                    }));
            results.add(compare(
                    plan, "outbox", place, List.of(Library.OUTBOX, Library.MONITORED_OUTBOX), (worker, library) -> {
                        var measured = worker.publish(new Pace(plan.seconds(), 0));
                        stage.purge();
                        database.tidy("tidings.outbox");
                        return measured;
                    }));
        }
        return results;
    }

    private ScenarioResult compare(BenchPlan plan, String what, Place place, List<Library> libraries, Work work)
            throws Exception {
        try (var crew = Crew.of(libraries, place)) {
            var competitors = new ArrayList<Competitor>();
            for (var library : libraries) {
                var worker = crew.worker(library);
                competitors.add(new Competitor(library.label(), "as in " + what, () -> work.by(worker, library)));
            }
            return ScenarioResult.ofRates(
                    name() + " " + what,
                    what + " without monitoring, and with metrics and a tenth of all traces.",
                    libraries.getFirst().label(),
                    new Rounds(this, plan).of(competitors));
        }
    }
}
