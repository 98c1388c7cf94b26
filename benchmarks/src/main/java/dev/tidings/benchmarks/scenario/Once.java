package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.InboxContender;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the cost of handling a message once: a row in the inbox and one update, in one transaction. */
public final class Once implements Scenario {

    private static final List<Library> LIBRARIES = List.of(Library.ONCE, Library.ONCE_BATCHED);

    /** A turn finds this many times the messages of the contender's best turn. */
    private static final int RESERVE = 3;

    private static final int PORTIONS = 10;

    @Override
    public String name() {
        return "once";
    }

    @Override
    public String description() {
        return "inbox and one update a message on " + InboxContender.CONNECTIONS
                + " connections, beside pgbench at the same statements";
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
                var crew = Crew.of(LIBRARIES, database.place(stage.uri()));
                var filler = TidingsContender.at(stage.uri())) {
            var pgBench = PgBench.installed(database.place(stage.uri()))
                    .orElseThrow(() -> new BenchException("once is skipped: pgbench is not installed. Debian has it in"
                            + " postgresql-contrib and postgresql-<version>."));
            var turns = new Turns(plan, stage, database, filler);
            turns.prepare();
            var competitors = new ArrayList<Competitor>();
            competitors.add(new Competitor(PgBench.NAME, pgBench.settings(), () -> {
                turns.tidy();
                return pgBench.run(plan.seconds());
            }));
            for (var library : LIBRARIES) competitors.add(turns.of(library.label(), crew.worker(library)));
            var explanation = description() + turns.conditions();
            return List.of(
                    ScenarioResult.ofRates(name(), explanation, PgBench.NAME, new Rounds(this, plan).of(competitors)));
        }
    }

    private List<ScenarioResult> besidePrevious(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var releases = Releases.of(Library.ONCE, database.place(stage.uri()), plan);
                var filler = TidingsContender.at(stage.uri())) {
            var turns = new Turns(plan, stage, database, filler);
            turns.prepare();
            var competitors = releases.competitors(turns::of);
            var explanation = "inbox and one update a message" + turns.conditions();
            return List.of(ScenarioResult.ofRates(
                    name(),
                    explanation,
                    BenchPlan.PREVIOUS,
                    Rounds.fullyWarmed(this, plan).of(competitors)));
        }
    }

    private record Turns(BenchPlan plan, Stage stage, DatabaseStage database, Contender filler) {

        void prepare() throws SQLException {
            if (plan.keys() > 0) OldKeys.insert(database, plan.keys());
        }

        /** A large inbox also keeps the keys of earlier turns. */
        void tidy() throws SQLException {
            if (plan.keys() > 0) database.tidy("bench.account");
            else database.forgetInboxes();
        }

        Competitor of(String name, WorkerProcess worker) {
            var most = new AtomicLong(); // handled in one turn
            return new Competitor(name, worker.consuming(), () -> {
                fill(most.get() == 0 ? Long.MAX_VALUE : RESERVE * most.get());
                tidy();
                var measured = worker.consumeFor(plan.seconds());
                most.accumulateAndGet(measured.messages(), Math::max);
                stage.purge();
                return measured;
            });
        }

        /** Publishes until the queue has this many messages, but not for longer than a turn. */
        private void fill(long messages) throws Exception {
            for (int portion = 0; portion < PORTIONS && messages > 0; portion++) {
                var published = new Tally();
                filler.publish(new Pace(plan.seconds() / PORTIONS, 0), published);
                messages -= published.messages();
            }
        }

        String conditions() throws SQLException, IOException {
            return "; from a queue that was filled before" + (plan.keys() > 0 ? ", with " + plan.keys() + " keys" : "")
                    + ". " + database.settings() + ".";
        }
    }
}
