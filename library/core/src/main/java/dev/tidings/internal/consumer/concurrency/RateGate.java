package dev.tidings.internal.consumer.concurrency;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the messages per second, and spaces them evenly. Thread-safe. */
public final class RateGate {

    private final long interval; // nanoseconds; 0 for no limit
    private final Stopping stopping;
    private final Environment environment;
    private final AtomicLong nextTurn;

    /** @param perSecond 0 for no limit */
    public RateGate(int perSecond, Stopping stopping, Environment environment) {
        this.interval = perSecond == 0 ? 0 : Duration.ofSeconds(1).toNanos() / perSecond;
        this.stopping = stopping;
        this.environment = environment;
        this.nextTurn = new AtomicLong(environment.nanoTime());
    }

    /** Waits until this many messages may pass. Returns false if the consumer stops first. */
    public boolean pass(int messages) {
        if (interval == 0) return true;
        long now = environment.nanoTime();
        long turn = later(nextTurn.getAndUpdate(next -> later(next, now) + messages * interval), now);
        while (turn - environment.nanoTime() > 0)
            if (stopping.during(Duration.ofNanos(turn - environment.nanoTime()), 1)) return false;
        return true;
    }

    private static long later(long one, long other) {
        return one - other > 0 ? one : other;
    }
}
