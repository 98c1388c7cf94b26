package dev.tidings.internal.background;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Lets the JVM's scheduler of virtual threads start more carriers, while it has none for a waiting thread. It preempts no
 * thread, so one that computes would stop all others (ADR 50). For one platform thread.
 */
public final class SpareCarriers {

    private static final int MOST = 256;

    /** After a pause of the whole JVM, the first look comes before the probe's turn. */
    private static final int LATE_LOOKS = 3;

    private static final int MOST_TASKS = 20_000;
    private static final String LIMIT = "jdk.virtualThreadScheduler.maxPoolSize";

    private volatile boolean probeWaits;
    private int lateLooks;
    private @Nullable VirtualThreadSchedulerMXBean scheduler;
    private int lent;

    /** Returns whether a virtual thread has waited for a carrier during the last calls. Call it at intervals. */
    public boolean areNeeded() {
        if (probeWaits) return ++lateLooks >= LATE_LOOKS;
        lateLooks = 0;
        var probe = Thread.ofVirtual().name("tidings-probe").unstarted(() -> probeWaits = false);
        probeWaits = true;
        probe.start();
        return false;
    }

    /**
     * Raises their number in steps, because idle ones cost time too. Call it whenever they are needed.
     *
     * @return false if this JVM allows none, or lacks the module {@code jdk.management}
     */
    public boolean lendMore() {
        if (scheduler == null) scheduler = findScheduler();
        var found = scheduler;
        if (found == null) return false;
        int allowed = Integer.getInteger(LIMIT, Integer.MAX_VALUE) - (found.getParallelism() - lent);
        lend(found, Math.clamp(allowed, 0, Math.clamp(lent + Math.min(3L * lent, 32), 2, MOST)));
        startCarrier(found);
        return lent > 0;
    }

    public int lent() {
        return lent;
    }

    /** Idle carriers end by themselves. */
    public void takeBackAllBut(int kept) {
        if (scheduler != null && kept < lent) lend(scheduler, kept);
    }

    private void lend(VirtualThreadSchedulerMXBean to, int carriers) {
        add(to, carriers - lent);
        lent = carriers;
    }

    /** The scheduler starts one only for a task that finds its queue empty, or fills it. */
    private void startCarrier(VirtualThreadSchedulerMXBean scheduler) {
        int active = scheduler.getMountedVirtualThreadCount();
        if (active >= scheduler.getParallelism()) return;
        for (int i = 0; i < MOST_TASKS && probeWaits && scheduler.getMountedVirtualThreadCount() <= active; i++)
            Thread.startVirtualThread(() -> {});
    }

    /** All instances in a JVM share the scheduler. */
    private static synchronized void add(VirtualThreadSchedulerMXBean scheduler, int carriers) {
        scheduler.setParallelism(Math.max(1, scheduler.getParallelism() + carriers));
    }

    /** An image of the JDK may lack the module. */
    private static @Nullable VirtualThreadSchedulerMXBean findScheduler() {
        return ModuleLayer.boot().findModule("jdk.management").isPresent()
                ? ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
                : null;
    }
}
