package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.ServiceContender;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.contender.Writers;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.service.Books;
import dev.tidings.benchmarks.service.Service;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.Library;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Measures the whole way from a commit in one Spring Boot service to the committed effect in another. */
public final class CommitToEffect implements Scenario.InSteps {

    private static final String BASELINE = Library.MODULITH.label();
    private static final String TIDINGS = Library.STARTER_PUBLISHER.label();
    private static final String BATCHED = ", batched(" + Service.BATCH + ")";

    private static final String LISTS = ", lists";

    private static final String LACKS =
            ". Unlike Tidings, the Spring stack sends the events of a subject in any order, sends again"
                    + " only after a restart, redelivers a failed message at once and without end, and never deletes its rows"
                    + " against duplicates.";

    /** Share of a turn whose latencies do not count, because sessions plan their statements again on emptied tables. */
    private static final double LEAD_IN_SHARE = 0.2;

    /** Commits, effects, and accounts for which they differ. */
    private static final String BALANCE = """
        select sum(s.deposits) || ' commits, ' || sum(r.deposits) || ' effects, '
               || count(*) filter (where s.deposits <> r.deposits) || ' accounts differ'
          from %s s join %s r using (account)""".formatted(Books.SENT, Books.RECEIVED);

    @Override
    public String name() {
        return "commit-to-effect";
    }

    @Override
    public String description() {
        return "from a commit in one Spring service to the effect in another, beside the usual Spring stack";
    }

    @Override
    public List<Goal> goals() {
        return List.of(
                Goal.of(name(), name(), TIDINGS, 1.9),
                Goal.of(name() + ", batched", name(), TIDINGS + BATCHED, 3),
                Goal.of(name() + ", lists", name(), TIDINGS + LISTS, 5));
    }

    @Override
    public void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.withoutRollOver();
                var shared = SharedTurn.create();
                var turns = new PairTurns(database, shared)) {
            var spring = turns.start(Library.RABBIT_LISTENER, Library.MODULITH, stage.uri(), null);
            var usual = new ArrayList<>(List.of(
                    turns.entrant(spring, "", Variant.USUAL),
                    turns.entrant(turns.beside(spring, Library.NAMASTACK), "", Variant.USUAL)));
            var ours = new ArrayList<>(
                    List.of(turns.start(Library.STARTER_SUBSCRIBER, Library.STARTER_PUBLISHER, stage.uri(), null)));
            if (plan.release() != null)
                ours.add(turns.start(
                        Library.STARTER_SUBSCRIBER,
                        Library.STARTER_PUBLISHER,
                        stage.virtualHost("previous"),
                        plan.release()));
            for (var pair : ours) usual.add(turns.entrant(pair, "", Variant.USUAL));

            var all = new ArrayList<>(usual);
            for (var pair : ours) all.add(turns.entrant(pair, BATCHED, Variant.BATCHED));
            all.add(turns.entrant(ours.getFirst(), LISTS, Variant.LISTS));
            results.accept(ScenarioResult.ofRates(
                    name(), ofRates() + database.settings() + LACKS, BASELINE, Entrant.atTopRate(this, plan, all)));
            results.accept(turns.latencies(this, plan, usual, ours, series -> BASELINE));
        }
    }

    private String ofRates() {
        return description() + ". Each transaction of " + Writers.COUNT + " threads changes a row and publishes "
                + Load.BODY_BYTES + " bytes, and each effect changes a row; at most " + ServiceContender.UNDER_WAY
                + " events under way. Committed effects a second, with the cost of both JVMs. ";
    }

    static String ofLatencies(int perSecond) {
        return perSecond + " events a second: from when a transaction was due until its effect has committed.";
    }

    /** Returns an empty name if only Tidings ran. */
    public static String fastestOther(List<Series> rates) {
        return rates.stream()
                .filter(series -> !series.contender().startsWith(TIDINGS))
                .max(Comparator.comparingDouble(CommitToEffect::medianRate))
                .map(Series::contender)
                .orElse("");
    }

    /** At the highest rate, a latency only shows how many events may be under way. */
    static long untimed(Pace pace) {
        return pace.perSecond() == 0 ? Long.MAX_VALUE : (long) (pace.perSecond() * pace.seconds() * LEAD_IN_SHARE);
    }

    static void requireOneEffectEach(DatabaseStage database, long commits) throws SQLException {
        var found = database.text(BALANCE);
        if (!found.equals(commits + " commits, " + commits + " effects, 0 accounts differ"))
            throw new BenchException(commits + " transactions have committed, but the tables show " + found + ".");
    }

    static double medianRate(Series series) {
        var rates =
                series.rounds().stream().mapToDouble(Measurement::rate).sorted().toArray();
        return (rates[(rates.length - 1) / 2] + rates[rates.length / 2]) / 2;
    }
}
