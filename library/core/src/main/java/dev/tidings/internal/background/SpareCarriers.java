package dev.tidings.internal.background;

import java.util.Arrays;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.jspecify.annotations.Nullable;

/**
 * Lets the JVM's scheduler of virtual threads start more carriers, while it has none for a waiting thread. It preempts no
 * thread, so one that computes would stop all others (ADR 50). For one platform thread.
 */
public final class SpareCarriers {

    /** The scheduler starts them only on demand. */
    private static final int SPARE = 256;

    /** After a pause of the whole JVM, the first look comes before the probe's turn. */
    private static final int LATE_LOOKS = 2;

    private static final int MOST_TASKS = 20_000;
    private static final String CARRIER = "jdk.internal.misc.CarrierThread";

    private volatile boolean probeWaits;
    private int lateLooks;
    private @Nullable ForkJoinPool lentTo;

    /** Returns whether a virtual thread has waited for a carrier during the last calls. Call it at intervals. */
    public boolean areNeeded() {
        if (probeWaits) return ++lateLooks >= LATE_LOOKS;
        lateLooks = 0;
        var probe = Thread.ofVirtual().name("tidings-probe").unstarted(() -> probeWaits = false);
        probeWaits = true;
        probe.start();
        return false;
    }

    public boolean areLent() {
        return lentTo != null;
    }

    /** Returns false if this JVM has another kind of scheduler. Call it whenever they are needed. */
    public boolean lend() {
        var scheduler = lentTo == null ? scheduler() : lentTo;
        if (scheduler == null) return false;
        if (lentTo == null) add(scheduler, SPARE);
        lentTo = scheduler;
        startCarrier(scheduler);
        return true;
    }

    /** The scheduler starts one only for a task that finds its queue empty, or fills it. */
    private void startCarrier(ForkJoinPool scheduler) {
        int active = scheduler.getActiveThreadCount();
        if (active >= scheduler.getParallelism()) return;
        for (int i = 0; i < MOST_TASKS && probeWaits && scheduler.getActiveThreadCount() <= active; i++)
            scheduler.execute(() -> {});
    }

    /** Idempotent. Idle carriers end by themselves. */
    public void takeBack() {
        if (lentTo != null) add(lentTo, -SPARE);
        lentTo = null;
    }

    /** All instances in a JVM share the scheduler. */
    private static synchronized void add(ForkJoinPool scheduler, int carriers) {
        scheduler.setParallelism(Math.max(1, scheduler.getParallelism() + carriers));
    }

    /** Java 21 has no {@code VirtualThreadSchedulerMXBean}, but each carrier tells its pool. */
    private static @Nullable ForkJoinPool scheduler() {
        var group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) group = group.getParent();
        var threads = new Thread[2 * group.activeCount()];
        int found = group.enumerate(threads);
        for (var each : Arrays.copyOf(threads, found))
            if (each instanceof ForkJoinWorkerThread worker
                    && each.getClass().getName().equals(CARRIER)) return worker.getPool();
        return null;
    }
}
