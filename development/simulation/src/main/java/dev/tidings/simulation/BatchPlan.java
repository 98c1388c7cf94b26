package dev.tidings.simulation;

import dev.tidings.RelaySettings;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.random.RandomGenerator;

/**
 * How the work of one schedule forms batches.
 *
 * @param rows of a relay's batch. With few, a relay is soon behind and asks others to share
 * @param longestRestMillis between two transactions, so that rows join a batch whose confirms are under way; 0 for none
 * @param takesLists whether the handlers of batches take lists
 */
record BatchPlan(int rows, int longestRestMillis, boolean takesLists) {

    static BatchPlan drawn(RandomGenerator random) {
        return new BatchPlan(
                random.nextInt(4) > 0 ? RelaySettings.DEFAULT.batch() : random.nextInt(1, 10),
                random.nextBoolean() ? 0 : 60,
                random.nextBoolean());
    }

    void rest(SimulatedProcess process) {
        if (longestRestMillis == 0) return;
        try {
            process.await(
                    new CountDownLatch(1), Duration.ofMillis(process.random().nextInt(longestRestMillis)));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
