package dev.tidings.internal.broker;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * How many messages a consumer may hold now. It takes more than it can begin only while its handlers are so quick that
 * these begin within about a second. Otherwise they would wait here beside an idle instance (ADR 50). Thread-safe.
 */
public final class PrefetchWindow {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** A few quick messages say little about the next one. */
    private static final int FEWEST_A_SECOND = 10;

    private final int narrow;
    private final int wide;
    private final BooleanSupplier keepsOrder;
    private final LongSupplier nanoTime;
    private int ended;
    private long countsSince;
    private boolean hasBeenQuick;
    private long quickAt;

    /** @param narrow as many as the consumer handles at a time */
    public PrefetchWindow(int narrow, int wide, LongSupplier nanoTime) {
        this(narrow, wide, () -> false, nanoTime);
    }

    PrefetchWindow(int narrow, int wide, BooleanSupplier keepsOrder, LongSupplier nanoTime) {
        this.keepsOrder = keepsOrder;
        this.narrow = narrow;
        this.wide = wide;
        this.nanoTime = nanoTime;
        this.countsSince = nanoTime.getAsLong();
    }

    public static PrefetchWindow fixed(int size) {
        return new PrefetchWindow(size, size, () -> 0);
    }

    /** Counts a message that its handler has finished. */
    public void ended() {
        if (narrow < wide) count();
    }

    private synchronized void count() {
        long now = nanoTime.getAsLong();
        if (now - countsSince > SECOND) countFrom(now);
        if (++ended < Math.max(narrow, FEWEST_A_SECOND)) return;
        hasBeenQuick = true;
        quickAt = now;
        countFrom(now);
    }

    private void countFrom(long now) {
        ended = 0;
        countsSince = now;
    }

    public int size() {
        return wasQuickWithin(SECOND) ? wide : narrow;
    }

    public synchronized boolean wasQuickWithin(long nanos) {
        return hasBeenQuick && nanoTime.getAsLong() - quickAt < nanos;
    }

    /** Returns whether the consumer relies on the order of the queue: it has a single handler, or the turn. */
    public boolean keepsOrder() {
        return keepsOrder.getAsBoolean();
    }

    public int narrow() {
        return narrow;
    }

    public int wide() {
        return wide;
    }
}
