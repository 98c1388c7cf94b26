package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.Series;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Gives each competitor a turn in each round, in a rotating order, after a warm-up that does not count. */
public final class Rounds {

    private static final int LEAST_WARM_UP = 2;
    private static final int MOST_COLD_TURNS = 10;

    /**
     * A competitor is warm if its JIT compiler has work for less than this share of a turn. The CPU time of a message is
     * no sign of that: it stays high and steady while a busy machine keeps the compiler waiting.
     */
    private static final double SETTLED = 0.1;

    /** The time of a long compilation counts only in the turn in which it ends. */
    private static final int SETTLED_TURNS = 2;

    private final int leastWarmUp;
    private final Scenario scenario;
    private final BenchPlan plan;

    public Rounds(Scenario scenario, BenchPlan plan) {
        this(scenario, plan, LEAST_WARM_UP);
    }

    private Rounds(Scenario scenario, BenchPlan plan, int leastWarmUp) {
        this.scenario = scenario;
        this.plan = plan;
        this.leastWarmUp = leastWarmUp;
    }

    /** Returns rounds without a warm-up, for competitors that are warm already. */
    public static Rounds allCounted(Scenario scenario, BenchPlan plan) {
        return new Rounds(scenario, plan, 0);
    }

    /** Returns rounds after the longest warm-up, for competitors that do not report their compiler. */
    static Rounds fullyWarmed(Scenario scenario, BenchPlan plan) {
        return new Rounds(scenario, plan, plan.mostWarmUp());
    }

    /** A contender with its name and settings for the report. */
    public record Competitor(String name, String settings, Turn turn) {}

    /** The work of a competitor in one round. */
    public interface Turn {
        Measurement take() throws Exception;
    }

    /** The work of a competitor that needs no warm-up, because no JVM runs it. */
    record Warm(Turn turn) implements Turn {
        @Override
        public Measurement take() throws Exception {
            return turn.take();
        }
    }

    /**
     * A compiler works in waves, so the warm-up may end in a lull. While one is busy in most of the rounds, a further
     * round replaces the oldest.
     */
    public List<Series> of(List<Competitor> competitors) throws Exception {
        int spare = leastWarmUp > 0 ? plan.mostWarmUp() - warmUp(competitors) : 0;
        var measured = new ArrayList<List<Measurement>>();
        for (int i = 0; i < competitors.size(); i++) measured.add(new ArrayList<>());
        var order = new ArrayList<Integer>();
        for (int i = 0; i < competitors.size(); i++) order.add(i);
        for (int round = 1; round <= plan.rounds() + spare; round++) {
            ProgressLine.step(scenario, "round", " " + round);
            for (int i : order) measured.get(i).add(counted(competitors.get(i)));
            Collections.rotate(order, 1);
            if (round > plan.rounds()) measured.forEach(List::removeFirst);
            if (round >= plan.rounds() && measured.stream().noneMatch(Rounds::isBusy)) break;
        }
        ProgressLine.end();
        var series = new ArrayList<Series>();
        for (int i = 0; i < competitors.size(); i++) {
            var competitor = competitors.get(i);
            if (leastWarmUp > 0 && plan.mostWarmUp() > leastWarmUp && isBusy(measured.get(i)))
                ProgressLine.tell(scenario, "the compiler of " + competitor.name() + " is still busy; raise --warm-up");
            series.add(new Series(competitor.name(), competitor.settings(), measured.get(i)));
        }
        return series;
    }

    private static boolean isBusy(List<Measurement> rounds) {
        return rounds.stream().filter(each -> each.compiling() >= SETTLED).count() * 2 > rounds.size();
    }

    /** Without a warm-up, a cold JVM on a busy machine may pass no message in a turn. That turn is its warm-up. */
    private Measurement counted(Competitor competitor) throws Exception {
        var measured = competitor.turn().take();
        for (int turn = 1; plan.mostWarmUp() == 0 && measured.messages() == 0 && turn < MOST_COLD_TURNS; turn++)
            measured = competitor.turn().take();
        return measured;
    }

    /**
     * The competitors take turns, so that each compiler also works during the turns of the others.
     *
     * @return the most turns that one competitor has had
     */
    int warmUp(List<Competitor> competitors) throws Exception {
        var settled = new int[competitors.size()];
        int taken = 0;
        for (int turn = 1; turn <= plan.mostWarmUp(); turn++) {
            for (int i = 0; i < competitors.size(); i++) {
                var competitor = competitors.get(i);
                if (competitor.turn() instanceof Warm || (turn > leastWarmUp && settled[i] >= SETTLED_TURNS)) continue;
                var measured = competitor.turn().take();
                if (taken < turn) ProgressLine.step(scenario, "warm-up ", ".");
                taken = turn;
                settled[i] = measured.compiling() >= SETTLED ? 0 : settled[i] + 1;
            }
        }
        return taken;
    }
}
