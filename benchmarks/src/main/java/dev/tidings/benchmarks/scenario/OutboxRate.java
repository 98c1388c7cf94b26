package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.contender.Writers;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast events of committed transactions are published. */
public final class OutboxRate implements Scenario {

    private static final String TABLE = "tidings.outbox";

    private static final List<Entrant> ENTRANTS = List.of(
            new Entrant(Library.OUTBOX, TABLE),
            new Entrant(Library.BARE_OUTBOX, "bare.outbox"),
            new Entrant(Library.NAMASTACK, Schemas.NAMASTACK + ".outbox_record"),
            new Entrant(Library.NAMASTACK_DEFAULTS, Schemas.NAMASTACK_DEFAULTS + ".outbox_record"),
            new Entrant(Library.GRUELBOX, Schemas.GRUELBOX + ".txno_outbox"));

    private record Entrant(Library library, String table) {}

    @Override
    public String name() {
        return "outbox";
    }

    @Override
    public String description() {
        return "a transaction with one event, from its commit until it is confirmed and its row gone";
    }

    @Override
    public double usualSeconds() {
        return 10;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        if (!plan.previous().isEmpty()) return besidePrevious(plan);
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var crew = Crew.of(ENTRANTS.stream().map(Entrant::library).toList(), database.place(stage.uri()))) {
            var turns = new Turns(plan, stage, database);
            var competitors = new ArrayList<Competitor>();
            for (var entrant : ENTRANTS) {
                var library = entrant.library();
                competitors.add(turns.of(library.label(), crew.worker(library), entrant.table()));
            }
            var explanation = description() + "; " + Load.BODY_BYTES + " bytes, " + Writers.COUNT
                    + " writers, each a transaction for each event, at most " + Writers.MOST_WAITING
                    + " rows waiting. Rows gone a second. " + database.settings() + ".";
            return List.of(ScenarioResult.ofRates(
                    name(), explanation, Library.BARE_OUTBOX.label(), new Rounds(this, plan).of(competitors)));
        }
    }

    private List<ScenarioResult> besidePrevious(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var releases = Releases.of(Library.OUTBOX, database.place(stage.uri()), plan)) {
            var turns = new Turns(plan, stage, database);
            var competitors = releases.competitors((name, worker) -> turns.of(name, worker, TABLE));
            var explanation = description() + ". " + database.settings() + ".";
            return List.of(ScenarioResult.ofRates(
                    name(),
                    explanation,
                    BenchPlan.PREVIOUS,
                    Rounds.fullyWarmed(this, plan).of(competitors)));
        }
    }

    private record Turns(BenchPlan plan, Stage stage, DatabaseStage database) {
        Competitor of(String name, WorkerProcess worker, String table) {
            return new Competitor(name, worker.publishing(), () -> {
                var measured = worker.publish(new Pace(plan.seconds(), 0));
                stage.purge();
                database.tidy(table);
                return measured;
            });
        }
    }
}
