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
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.service.Books;
import dev.tidings.benchmarks.service.Service;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.fixtures.PreviousRelease;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Measures the whole way from a commit in one Spring Boot service to the committed effect in another. */
public final class CommitToEffect implements Scenario {

    private static final String BASELINE = Library.MODULITH.label();
    private static final String TIDINGS = Library.STARTER_PUBLISHER.label();
    private static final String BATCHED = TIDINGS + ", batched(" + Service.BATCH + ")";

    private static final String LISTS = TIDINGS + ", lists";

    /** Each pair is a subscriber and its publisher. */
    private static final List<Library> SPRING = List.of(Library.RABBIT_LISTENER, Library.MODULITH);

    private static final List<Library> STARTER = List.of(Library.STARTER_SUBSCRIBER, Library.STARTER_PUBLISHER);

    private static final String LACKS = ". Unlike Tidings, it sends the events of a subject in any order, sends again"
            + " only after a restart, redelivers a failed message at once and without end, and never deletes its rows"
            + " against duplicates.";

    /** Length of a turn for latencies, as a share of a turn for rates. */
    public static final double LATENCY_SHARE = 0.6;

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
                Goal.of(name() + ", batched", name(), BATCHED, 3),
                Goal.of(name() + ", lists", name(), LISTS, 5));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.withoutRollOver();
                var shared = SharedTurn.create()) {
            var pairs = new PairTurns(database, shared);
            try (var spring = Crew.of(SPRING, database.place(stage.uri()));
                    var tidings = Crew.of(STARTER, database.place(stage.uri()));
                    var previous = previous(plan, database, stage)) {
                var turns = new Turns(pairs, spring, tidings, previous);
                var rates = new Rounds(this, plan).of(turns.at(new Pace(plan.seconds(), 0)));
                int half = Math.max(1, (int) (medianRate(rates.getFirst()) / 2));
                var tails = Rounds.allCounted(this, plan).of(turns.at(new Pace(plan.seconds() * LATENCY_SHARE, half)));
                return List.of(
                        ScenarioResult.ofRates(name(), ofRates() + database.settings() + ".", BASELINE, rates),
                        ScenarioResult.ofTails(name() + " latency", ofTails(half), BASELINE, tails));
            }
        }
    }

    /** Returns no workers if the plan has no earlier release. */
    private static Crew previous(BenchPlan plan, DatabaseStage database, Stage stage) {
        var release = plan.release();
        if (release == null) return Crew.of(List.of(), database.place(stage.uri()));
        return Crew.ofPrevious(
                STARTER, database.place(stage.virtualHost("previous")), PreviousRelease.classPathWithStarter(release));
    }

    private String ofRates() {
        return description() + ". Each transaction of " + Writers.COUNT + " threads changes a row and publishes "
                + Load.BODY_BYTES + " bytes, and each effect changes a row; at most " + ServiceContender.UNDER_WAY
                + " events under way. Committed effects a second, with the cost of both JVMs. ";
    }

    public static String ofTails(int perSecond) {
        return String.format(
                Locale.ROOT,
                "%,d events a second, half of the rate of the Spring stack: from when the publisher's transaction was"
                        + " due until the subscriber's has committed.",
                perSecond);
    }

    public static String ofLatencies(int perSecond) {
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

    public static double medianRate(Series series) {
        var rates =
                series.rounds().stream().mapToDouble(Measurement::rate).sorted().toArray();
        return (rates[(rates.length - 1) / 2] + rates[rates.length / 2]) / 2;
    }

    private record Turns(PairTurns pairs, Crew spring, Crew tidings, Crew previous) {

        /** Returns the baseline first. */
        List<Competitor> at(Pace pace) {
            var all = new ArrayList<Competitor>();
            var settings = PairTurns.hop(tidings).settings();
            all.add(new Competitor(
                    BASELINE, PairTurns.hop(spring).settings() + LACKS, () -> pairs.take(spring, pace, false)));
            all.add(new Competitor(TIDINGS, settings, () -> pairs.take(tidings, pace, false)));
            all.add(new Competitor(
                    BATCHED, settings + ", but batched=" + Service.BATCH, () -> pairs.take(tidings, pace, true)));
            all.add(new Competitor(
                    LISTS, settings + ", but the handler takes a list", () -> pairs.takeWithLists(tidings, pace)));
            if (previous.members().isEmpty()) return all;
            all.add(new Competitor(
                    Series.previous(TIDINGS),
                    PairTurns.hop(previous).settings(),
                    () -> pairs.take(previous, pace, false)));
            all.add(new Competitor(
                    Series.previous(BATCHED),
                    PairTurns.hop(previous).settings() + ", but batched=" + Service.BATCH,
                    () -> pairs.take(previous, pace, true)));
            return all;
        }
    }
}
