package dev.tidings.internal.consumer.concurrency;

import java.time.Duration;

/** Holds the messages of a subscription that a person has paused. Thread-safe. */
public final class PauseGate {

    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private final Stopping stopping;
    private volatile boolean paused;

    /** @param paused the state at the start */
    public PauseGate(Stopping stopping, boolean paused) {
        this.stopping = stopping;
        this.paused = paused;
    }

    public boolean isPaused() {
        return paused;
    }

    /** Returns whether the state has changed. */
    public boolean set(boolean paused) {
        boolean changes = this.paused != paused;
        this.paused = paused;
        return changes;
    }

    /** Waits for the end of a pause, up to half a second. Returns whether messages may pass. */
    public boolean pass() {
        return !paused || (!stopping.during(LONGEST_WAIT, 1) && !paused);
    }
}
