package dev.tidings.simulation;

import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/** Whether the databases of a schedule go back in time. Failovers have their own random numbers. */
enum Failovers {
    NONE,
    SOME;

    /** The most failovers of one database. */
    static final int MOST = 2;

    private static final int MORE_WORK = 4;
    private static final int LONGEST_REST_MILLIS = 400;

    /** Returns the random numbers for the failovers of a schedule. */
    static SplittableRandom random(long seed) {
        return new SplittableRandom(seed).split();
    }

    /** Returns the number of transactions. A failover needs some before it, some that it loses, and some after it. */
    int work(int planned) {
        return this == NONE ? planned : MORE_WORK * planned;
    }

    /** Spreads transactions over time, so that relays and projections move between them. */
    void rest(SimulatedProcess process) {
        if (this == NONE) return;
        try {
            process.await(
                    new CountDownLatch(1), Duration.ofMillis(process.random().nextInt(LONGEST_REST_MILLIS)));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
