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
     * While the JIT compiler works, the CPU cost of a message falls. A competitor is warm when several turns in a row
     * lower it by less than this share. One such turn may be noise.
     */
    private static final double SETTLED = 0.05;

    private static final int SETTLED_TURNS = 3;

    private final int leastWarmUp;
    private final Scenario scenario;
    private final BenchPlan plan;

    Rounds(Scenario scenario, BenchPlan plan) {
        this(scenario, plan, LEAST_WARM_UP);
    }

    private Rounds(Scenario scenario, BenchPlan plan, int leastWarmUp) {
        this.scenario = scenario;
        this.plan = plan;
        this.leastWarmUp = leastWarmUp;
    }

    /** Returns rounds without a warm-up, for competitors that are warm already. */
    static Rounds allCounted(Scenario scenario, BenchPlan plan) {
        return new Rounds(scenario, plan, 0);
    }

    /**
     * Returns rounds after the longest warm-up for all. Noise can end a warm-up early, which costs more than two
     * releases differ.
     */
    static Rounds fullyWarmed(Scenario scenario, BenchPlan plan) {
        return new Rounds(scenario, plan, plan.mostWarmUp());
    }

    /** A contender with its name and settings for the report. */
    record Competitor(String name, String settings, Turn turn) {}

    /** The work of a competitor in one round. */
    interface Turn {
        Measurement take() throws Exception;
    }

    /** The work of a competitor that needs no warm-up, because no JVM runs it. */
    record Warm(Turn turn) implements Turn {
        @Override
        public Measurement take() throws Exception {
            return turn.take();
        }
    }

    List<Series> of(List<Competitor> competitors) throws Exception {
        if (leastWarmUp > 0) for (var competitor : competitors) warmUp(competitor);
        var measured = new ArrayList<List<Measurement>>();
        for (int i = 0; i < competitors.size(); i++) measured.add(new ArrayList<>());
        var order = new ArrayList<Integer>();
        for (int i = 0; i < competitors.size(); i++) order.add(i);
        for (int round = 1; round <= plan.rounds(); round++) {
            ProgressLine.round(scenario, round, plan.rounds());
            for (int i : order) measured.get(i).add(counted(competitors.get(i)));
            Collections.rotate(order, 1);
        }
        var series = new ArrayList<Series>();
        for (int i = 0; i < competitors.size(); i++)
            series.add(new Series(competitors.get(i).name(), competitors.get(i).settings(), measured.get(i)));
        return series;
    }

    /** Without a warm-up, a cold JVM on a busy machine may pass no message in a turn. That turn is its warm-up. */
    private Measurement counted(Competitor competitor) throws Exception {
        var measured = competitor.turn().take();
        for (int turn = 1; plan.mostWarmUp() == 0 && measured.messages() == 0 && turn < MOST_COLD_TURNS; turn++)
            measured = competitor.turn().take();
        return measured;
    }

    private void warmUp(Competitor competitor) throws Exception {
        if (competitor.turn() instanceof Warm) return;
        double lowest = Double.MAX_VALUE;
        for (int turn = 1, settled = 0; turn <= plan.mostWarmUp(); turn++) {
            double cost = competitor.turn().take().cpuPerMessage();
            ProgressLine.warmUp(scenario, competitor.name(), turn, cost);
            settled = cost < lowest * (1 - SETTLED) ? 0 : settled + 1;
            if (turn >= leastWarmUp && (settled >= SETTLED_TURNS || Double.isNaN(cost))) return;
            if (cost < lowest) lowest = cost;
        }
    }
}
