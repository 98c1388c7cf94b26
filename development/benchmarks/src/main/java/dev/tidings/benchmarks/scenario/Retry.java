package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;

/** Measures the cost of a failed attempt, and the effect of many waiting messages on others. */
public final class Retry implements Scenario {

    private static final Library BASELINE = Library.ONCE;
    private static final List<Library> LIBRARIES = List.of(BASELINE, Library.FAILING_ONCE, Library.LADEN);

    @Override
    public String name() {
        return "retry";
    }

    @Override
    public String description() {
        return "as once, when each message fails the first time, and when a million others wait for their time";
    }

    @Override
    public double usualSeconds() {
        return 10;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan)) {
            database.lade();
            try (var stage = Stage.open();
                    var crew = Crew.of(LIBRARIES, database.place(stage.uri()));
                    var filler = TidingsContender.at(stage.uri())) {
                var competitors = new ArrayList<Competitor>();
                for (var library : LIBRARIES) {
                    var worker = crew.worker(library);
                    competitors.add(new Competitor(label(library), worker.consuming(), () -> {
                        filler.publish(new Pace(plan.seconds(), 0), new Tally());
                        database.forgetInboxes();
                        database.forgetInbox(Schemas.LADEN_READER);
                        var measured = worker.consumeFor(plan.seconds());
                        stage.purge();
                        // Failed messages that are still stored do not belong to any round.
                        database.execute("truncate " + Schemas.READER + ".unhandled");
                        return measured;
                    }));
                }
                var explanation = description() + ". Messages that took effect. " + database.settings() + ".";
                return List.of(ScenarioResult.ofRates(
                        name(), explanation, label(BASELINE), new Rounds(this, plan).of(competitors)));
            }
        }
    }

    private static String label(Library library) {
        return library == BASELINE ? "once" : library.label();
    }
}
