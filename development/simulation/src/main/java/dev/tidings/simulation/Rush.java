package dev.tidings.simulation;

import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A load that saturates the database, pauses, and goes on. So messages change their way twice. */
final class Rush {

    static final int THREADS = 4;
    static final int SUBJECTS = 8;
    static final int EVENTS = 240;

    /** With the usual mishaps, no process would live long enough to notice the load. */
    static final int CALMER = 50;

    private static final Duration QUEUED_COMMIT = Duration.ofMillis(15);
    private static final Duration LULL = Duration.ofMillis(1_100);
    private static final int LULL_AT = 220;

    private Rush() {}

    /** Runs before the transaction with this number. */
    static void rest(SimulatedProcess process, int number) {
        if (number >= LULL_AT && number < LULL_AT + THREADS) waits(process, LULL);
    }

    /** Runs at each insert. Some are quick, as an idle database answers. */
    static void insert(SimulatedProcess process) {
        if (process.random().nextInt(10) > 0) waits(process, QUEUED_COMMIT);
    }

    private static void waits(SimulatedProcess process, Duration time) {
        try {
            process.await(new CountDownLatch(1), time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
