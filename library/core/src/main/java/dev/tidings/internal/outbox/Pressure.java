package dev.tidings.internal.outbox;

import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.store.PendingMessage;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether the commits of this instance queue up, so that its events should wait for the relay's batches (ADR 43). It
 * times the insert and the commit, which both ways have and which no broker delays. Thread-safe.
 */
final class Pressure {

    private static final Logger log = LoggerFactory.getLogger(Pressure.class);

    private static final long WINDOW = Duration.ofMillis(250).toNanos();
    private static final int WINDOWS_TO_BEGIN = 2;
    private static final long LASTS = Duration.ofSeconds(1).toNanos();

    /** The quickest commit counts for up to twice this time, because the database may move. */
    private static final long REMEMBERS = Duration.ofSeconds(30).toNanos();

    private final LongSupplier nanoTime;
    private final IntSupplier instances;
    private final long[] durations = new long[256]; // the last of the window
    private int commits;
    private long windowBegan;
    private int busyWindows;
    private long quickest = Long.MAX_VALUE;
    private long quickestBefore = Long.MAX_VALUE;
    private long quickestSince;
    private volatile long endsAt;

    /**
     * The commits of a short time.
     *
     * @param quickest the nanoseconds of a commit that waits for nothing
     * @param instances that share the database. Their load is taken to be equal
     */
    record Window(double perSecond, long median, long quickest, int instances) {

        /** With fewer, the relay's batches would save nothing. */
        private static final int FEWEST_A_SECOND = 200;

        /** A larger fleet has a larger database, whose commits vary without any queue. */
        private static final int MOST_INSTANCES = 4;

        private static final long LEAST_WAIT = Duration.ofMillis(1).toNanos();

        /** By Little's law, the rate times the usual wait is the number of commits that wait at a time. */
        boolean isBusy(boolean wasBusy) {
            double rate = perSecond * Math.clamp(instances, 1, MOST_INSTANCES);
            long wait = median - quickest;
            return rate >= FEWEST_A_SECOND
                    && wait >= Math.max(LEAST_WAIT, quickest * 3 / 4)
                    && rate * wait / 1e9 >= (wasBusy ? 0.75 : 1.25);
        }
    }

    Pressure(LongSupplier nanoTime, IntSupplier instances) {
        this.nanoTime = nanoTime;
        this.instances = instances;
        this.windowBegan = nanoTime.getAsLong();
        this.quickestSince = windowBegan;
        this.endsAt = windowBegan;
    }

    /** Returns whether a saga or a caller may wait for one of these messages. They wait for no batch. */
    static boolean isUrgent(List<PendingMessage> messages) {
        for (var each : messages)
            if (each.mustRoute() || ReplyAddress.isReply(each) || KeyedPublish.isSagaTimeout(each)) return true;
        return false;
    }

    boolean isOn() {
        return nanoTime.getAsLong() - endsAt < 0;
    }

    /** Call it before an insert, and give the result to {@link #committed}. */
    long begin() {
        return nanoTime.getAsLong();
    }

    synchronized void committed(long began) {
        long now = nanoTime.getAsLong();
        if (now - windowBegan >= WINDOW) endWindow(now);
        durations[commits++ % durations.length] = now - began;
        quickest = Math.min(quickest, now - began);
    }

    private void endWindow(long now) {
        boolean wasOn = isOn();
        busyWindows = commits > 0 && window(now).isBusy(wasOn) ? busyWindows + 1 : 0;
        if (busyWindows >= (wasOn ? 1 : WINDOWS_TO_BEGIN)) {
            endsAt = now + LASTS;
            if (!wasOn) log.debug("commits queue up; events leave in the relay's batches while that lasts");
        }
        commits = 0;
        windowBegan = now;
        if (now - quickestSince < REMEMBERS) return;
        quickestBefore = quickest;
        quickest = Long.MAX_VALUE;
        quickestSince = now;
    }

    private Window window(long now) {
        int known = Math.min(commits, durations.length);
        Arrays.sort(durations, 0, known);
        return new Window(
                commits * 1e9 / (now - windowBegan),
                durations[known / 2],
                Math.min(quickest, quickestBefore),
                instances.getAsInt());
    }
}
