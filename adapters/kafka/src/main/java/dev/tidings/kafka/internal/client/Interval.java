package dev.tidings.kafka.internal.client;

import java.time.Duration;

/** The time between two runs of a step in a loop. Used by one thread. */
public final class Interval {
    private final long nanos;
    private long end = System.nanoTime();

    /** The first run is due at once. */
    public Interval(Duration length) {
        this.nanos = length.toNanos();
    }

    /** Returns whether a run is due, and then begins anew. */
    public boolean isOver() {
        long now = System.nanoTime();
        if (now - end < 0) return false;
        end = now + nanos;
        return true;
    }
}
