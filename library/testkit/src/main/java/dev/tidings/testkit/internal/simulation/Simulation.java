package dev.tidings.testkit.internal.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated world in which one thread runs at a time. The next thread is chosen at random, and the seed determines
 * all choices. Time passes only when no thread is ready. One real thread runs the simulation.
 */
public final class Simulation implements InstantSource {

    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final RandomGenerator random;
    private final Queue<Step> arriving = new ConcurrentLinkedQueue<>();
    private final List<Step> ready = new ArrayList<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>();
    private long now;
    private long steps;
    private long timersSet;
    private @Nullable Throwable failure;
    private final List<Runnable> outside = new ArrayList<>();

    public Simulation(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** The work of a thread until it waits. */
    private record Step(SimulatedProcess process, Runnable run) {}

    /** An action at a simulated time. */
    public static final class Timer implements Comparable<Timer> {

        private final long at;
        private final long number;
        private final Runnable then;
        private boolean cancelled;

        private Timer(long at, long number, Runnable then) {
            this.at = at;
            this.number = number;
            this.then = then;
        }

        void cancel() {
            cancelled = true;
        }

        @Override
        public int compareTo(Timer other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(number, other.number);
        }
    }

    public RandomGenerator random() {
        return random;
    }

    /** Returns the nanoseconds since the start. */
    public long now() {
        return now;
    }

    @Override
    public Instant instant() {
        return BEGIN.plusNanos(now);
    }

    public long steps() {
        return steps;
    }

    public Timer after(Duration delay, Runnable then) {
        var timer = new Timer(now + Math.max(0, delay.toNanos()), timersSet++, then);
        timers.add(timer);
        return timer;
    }

    /**
     * Makes a step ready. Thread-safe, because a real thread may release a lock, such as that of the standard output.
     */
    void ready(SimulatedProcess process, Runnable step) {
        arriving.add(new Step(process, step));
    }

    /** Returns whether a thread other than the running one is ready. */
    public boolean hasOthersReady() {
        return !ready.isEmpty() || !arriving.isEmpty();
    }

    /** @param settle waits for calls to real systems; runs before each step, after those added earlier */
    public void outside(Runnable settle) {
        outside.add(settle);
    }

    /** Makes {@link #run} fail with this cause. */
    public void fail(Throwable cause) {
        if (failure == null) failure = cause;
    }

    /**
     * Runs until the condition holds while no thread is ready.
     *
     * @return false if the condition does not hold within these steps and this simulated time
     */
    public boolean run(BooleanSupplier until, long mostSteps, Duration atMost) {
        long lastStep = steps + mostSteps;
        long end = now + atMost.toNanos();
        while (failure == null) {
            for (var settle : outside) settle.run();
            for (var step = arriving.poll(); step != null; step = arriving.poll()) ready.add(step);
            if (!ready.isEmpty()) {
                if (steps >= lastStep) return false;
                step();
            } else {
                if (until.getAsBoolean()) return true;
                // The condition may have started a process.
                if (now > end || (arriving.isEmpty() && !pass())) return false;
            }
        }
        throw new IllegalStateException("a thread of the simulation failed", failure);
    }

    private void step() {
        steps++;
        int chosen = ready.size() == 1 ? 0 : random.nextInt(ready.size());
        var step = ready.get(chosen);
        var last = ready.removeLast();
        if (chosen < ready.size()) ready.set(chosen, last);
        if (step.process().takes(step.run())) step.run().run();
    }

    /** Moves the time to the next timer and runs it. Returns false if there is none. */
    private boolean pass() {
        var next = timers.poll();
        while (next != null && next.cancelled) next = timers.poll();
        if (next == null) return false;
        now = Math.max(now, next.at);
        next.then.run();
        return true;
    }
}
