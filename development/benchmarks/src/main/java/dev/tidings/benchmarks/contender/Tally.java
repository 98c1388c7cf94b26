package dev.tidings.benchmarks.contender;

import dev.tidings.benchmarks.report.Measurement;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Counts the messages of a round and their cost in this JVM. Thread-safe. */
public final class Tally {

    /** Latencies count only after this time, when connections are open and earlier messages are gone. */
    private static final long SETTLING_NANOS = 1_000_000_000;

    private final Recorder latencies = new Recorder(3);
    private final LongAdder messages = new LongAdder();
    private final AtomicLong first = new AtomicLong();
    private volatile ProcessCost before = ProcessCost.now();
    private volatile long last;
    private volatile @Nullable Measurement closed;

    /** Starts the round now instead of at its first message. */
    public void begin() {
        first.set(System.nanoTime());
    }

    /** Starts the round at this time, unless it has started already. */
    public void beginAt(long nanoTime) {
        first.compareAndSet(0, nanoTime);
    }

    /** Forgets everything counted so far. */
    void restart() {
        first.set(0);
        messages.reset();
        latencies.reset();
        before = ProcessCost.now();
    }

    /** Stops counting. */
    void close() {
        closed = measured();
    }

    /** @param sentAt from {@link System#nanoTime()}, which all processes of a machine share; 0 if unknown */
    public void done(long sentAt) {
        long now = System.nanoTime();
        if (first.get() == 0) first.compareAndSet(0, now);
        if (sentAt - first.get() >= SETTLING_NANOS) latencies.recordValue(Math.max(0, now - sentAt));
        last = now;
        messages.increment();
    }

    /** Counts several messages without their latencies. */
    public void allDone(int count) {
        last = System.nanoTime();
        messages.add(count);
    }

    /** Records the duration of something other than a message. */
    void took(long nanos) {
        latencies.recordValue(Math.max(0, nanos));
    }

    public long messages() {
        return messages.sum();
    }

    public Measurement soFar() {
        var last = closed;
        return last == null ? measured() : last;
    }

    private Measurement measured() {
        var cost = ProcessCost.now().since(before);
        var seen = latencies.getIntervalHistogram();
        boolean none = seen.getTotalCount() == 0;
        return new Measurement(
                messages.sum(),
                last - first.get(),
                none ? Measurement.UNKNOWN : seen.getValueAtPercentile(50),
                none ? Measurement.UNKNOWN : seen.getValueAtPercentile(99),
                none ? Measurement.UNKNOWN : seen.getValueAtPercentile(99.9),
                none ? Measurement.UNKNOWN : seen.getMaxValue(),
                cost.allocatedBytes(),
                cost.cpuNanos(),
                cost.systemNanos(),
                cost.contextSwitches(),
                cost.roundTrips(),
                cost.compilingNanos(),
                Measurement.UNKNOWN,
                Measurement.UNKNOWN);
    }
}
