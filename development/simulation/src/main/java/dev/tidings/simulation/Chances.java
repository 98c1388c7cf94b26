package dev.tidings.simulation;

import dev.tidings.testkit.internal.simulation.PortCalls;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Random mishaps, until {@link #end}. */
final class Chances implements Mishaps {

    /** Longer than the leases of lanes and claims. */
    private static final int LONGEST_PAUSE_MILLIS = 40_000;

    private static final int MOST_CALLS_IN_A_STEP = 100_000;

    private final double crash;
    private final double outage;
    private final double pause;
    private final Map<String, Duration> paused = new HashMap<>();
    private boolean over;
    private int crashes;
    private int mishaps;
    private long step;
    private int callsInStep;

    /** Sets the probabilities at each port call: of a death, of no answer from the database, and of a pause. */
    Chances(double crash, double outage, double pause) {
        this.crash = crash;
        this.outage = outage;
        this.pause = pause;
    }

    void end() {
        over = true;
    }

    int crashes() {
        return crashes;
    }

    /** Returns the number of all mishaps, including crashes. */
    int mishaps() {
        return mishaps;
    }

    /** Returns whether the pauses of one of these processes add up to more than this time. */
    boolean hasPaused(String prefix, Duration time) {
        return paused.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().startsWith(prefix) && each.getValue().compareTo(time) > 0);
    }

    void crashed() {
        crashes++;
        mishaps++;
    }

    @Override
    public void before(SimulatedProcess process, Call call) throws SQLNonTransientConnectionException {
        endIfSpinning(process, call);
        mayDie(process);
        mayPause(process);
        mayGetNoAnswer(process, call);
    }

    /** Loses the answer to a completed call. */
    @Override
    public void after(SimulatedProcess process, Call call) throws SQLNonTransientConnectionException {
        mayDie(process);
        mayGetNoAnswer(process, call);
    }

    /** A thread that never waits would keep its step for ever, and no limit of the simulation would apply. */
    private void endIfSpinning(SimulatedProcess process, Call call) {
        callsInStep = process.world().steps() == step ? callsInStep + 1 : 1;
        step = process.world().steps();
        if (callsInStep < MOST_CALLS_IN_A_STEP) return;
        process.world().fail(new IllegalStateException(process + " never waits; its last call is " + call));
        process.die();
    }

    private boolean happens(SimulatedProcess process, double chance) {
        if (over || chance == 0 || process.world().random().nextDouble() >= chance) return false;
        mishaps++;
        return true;
    }

    private void mayDie(SimulatedProcess process) {
        if (!happens(process, crash)) return;
        crashes++;
        process.die();
    }

    private void mayPause(SimulatedProcess process) {
        if (!happens(process, pause)) return;
        var length = Duration.ofMillis(process.world().random().nextInt(100, LONGEST_PAUSE_MILLIS));
        paused.merge(process.toString(), length, Duration::plus);
        process.pause(length);
        PortCalls.letOthersRun();
    }

    private void mayGetNoAnswer(SimulatedProcess process, Call call) throws SQLNonTransientConnectionException {
        if (call.mayFail() && happens(process, outage))
            throw new SQLNonTransientConnectionException("no answer to " + call, "08006");
    }
}
