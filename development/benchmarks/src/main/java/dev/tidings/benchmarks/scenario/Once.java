package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.InboxContender;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.worker.Library;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the cost of handling a message once: a row in the inbox and one update, in one transaction. */
public final class Once implements Scenario {

    private static final List<Library> LIBRARIES = List.of(Library.ONCE, Library.ONCE_BATCHED);

    /** A turn finds messages for this many turns at the contender's best rate. If they run out, its time ends early. */
    private static final double RESERVE = 1.3;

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
    public List<Goal> goals() {
        return List.of(
                Goal.of(name(), name(), Library.ONCE.label(), 0.7),
                Goal.of("once, batched", name(), Library.ONCE_BATCHED.label(), 2.5));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var crew = Crew.of(LIBRARIES, database.place(stage.uri()))
                        .withPrevious(LIBRARIES, database.place(stage.uri()), plan);
                var filler = TidingsContender.at(stage.uri())) {
            var pgBench = PgBench.installed(database.place(stage.uri()))
                    .orElseThrow(() -> new BenchException("once is skipped: pgbench is not installed. Debian has it in"
                            + " postgresql-contrib and postgresql-<version>."));
            var turns = new Turns(plan, stage, database, filler);
            turns.prepare();
            var competitors = new ArrayList<Competitor>();
            competitors.add(new Competitor(PgBench.NAME, pgBench.settings(), new Rounds.Warm(() -> {
                turns.tidy(Schemas.READER);
                return pgBench.run(plan.seconds());
            })));
            for (var member : crew.members()) competitors.add(turns.of(member));
            var explanation = description() + turns.conditions();
            return List.of(
                    ScenarioResult.ofRates(name(), explanation, PgBench.NAME, new Rounds(this, plan).of(competitors)));
        }
    }

    private record Turns(BenchPlan plan, Stage stage, DatabaseStage database, Contender filler) {

        void prepare() throws SQLException {
            if (plan.keys() == 0) return;
            OldKeys.insert(database, Schemas.READER, plan.keys());
            if (plan.release() != null) OldKeys.insert(database, Schemas.PREVIOUS + Schemas.READER, plan.keys());
        }

        /** A large inbox also keeps the keys of earlier turns. */
        void tidy(String schema) throws SQLException {
            if (plan.keys() > 0) database.tidy("bench.account");
            else database.forgetInbox(schema);
        }

        Competitor of(Crew.Member member) {
            var bestRate = new AtomicLong();
            return new Competitor(member.name(), member.worker().consuming(), () -> {
                fill(bestRate.get() == 0 ? Long.MAX_VALUE : (long) (RESERVE * bestRate.get() * plan.seconds()) + 1);
                tidy(member.own(Schemas.READER));
                var measured = member.worker().consumeFor(plan.seconds());
                if (measured.nanos() > 0) bestRate.accumulateAndGet((long) measured.rate(), Math::max);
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
