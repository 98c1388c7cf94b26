package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Writers;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Measures how fast events of committed transactions are published. */
public final class OutboxRate implements Scenario {

    private static final List<Library> LIBRARIES = List.of(Library.OUTBOX, Library.BARE_OUTBOX, Library.GRUELBOX);

    private static final Map<Library, String> TABLES = Map.of(
            Library.OUTBOX, "tidings.outbox",
            Library.BARE_OUTBOX, "bare.outbox",
            Library.GRUELBOX, Schemas.GRUELBOX + ".txno_outbox");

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
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), Library.OUTBOX.label(), 1));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var crew = Crew.of(LIBRARIES, database.place(stage.uri()))
                        .withPrevious(List.of(Library.OUTBOX), database.place(stage.uri()), plan)) {
            var turns = new Turns(plan, stage, database);
            var competitors = new ArrayList<Competitor>();
            for (var member : crew.members()) {
                var table = member.own(Objects.requireNonNull(TABLES.get(member.library())));
                competitors.add(turns.of(member.name(), member.worker(), table));
            }
            var explanation = description() + "; " + Load.BODY_BYTES + " bytes, " + Writers.COUNT
                    + " writers, each a transaction for each event, at most " + Writers.MOST_WAITING
                    + " rows waiting. Rows gone a second. " + database.settings() + ".";
            return List.of(ScenarioResult.ofRates(
                    name(), explanation, Library.BARE_OUTBOX.label(), new Rounds(this, plan).of(competitors)));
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
