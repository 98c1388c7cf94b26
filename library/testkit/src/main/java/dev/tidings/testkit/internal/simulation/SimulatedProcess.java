package dev.tidings.testkit.internal.simulation;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * A process whose threads all die together. Its clock may be wrong, and it may pause without noticing. For the thread
 * that runs the simulation, and for the process's own threads.
 */
public final class SimulatedProcess implements Environment, Executor {

    private final Simulation world;
    private final String name;
    private final Duration clockError;
    private final List<Runnable> heldBack = new ArrayList<>();
    private final List<Runnable> atDeath = new ArrayList<>();
    private boolean alive = true;
    private boolean paused;
    private long calls;

    public SimulatedProcess(Simulation world, String name, Duration clockError) {
        this.world = world;
        this.name = name;
        this.clockError = clockError;
    }

    public Simulation world() {
        return world;
    }

    boolean isAlive() {
        return alive;
    }

    boolean isPaused() {
        return alive && paused;
    }

    /** Returns the number of begun and ended port calls. */
    long calls() {
        return calls;
    }

    void countCall() {
        calls++;
    }

    /** Adds an action for the death of the process, such as closing its connections. */
    public void atDeath(Runnable consequence) {
        atDeath.add(consequence);
    }

    /** Stops all threads at once, even in the middle of their work. */
    public void kill() {
        if (!alive) return;
        alive = false;
        heldBack.clear();
        atDeath.forEach(Runnable::run);
    }

    /** Like {@link #kill()}, for the process's own threads. Never returns. */
    public void die() {
        kill();
        while (true) {
            Thread.interrupted(); // an interrupted thread does not park
            LockSupport.park(); // the simulation never runs the next step
        }
    }

    /** Stops the process for this time, like SIGSTOP and SIGCONT. */
    public void pause(Duration time) {
        if (!alive || paused) return;
        paused = true;
        world.after(time, () -> {
            paused = false;
            heldBack.forEach(this::execute);
            heldBack.clear();
        });
    }

    /** Returns whether the step may run now. A paused process keeps it for later. */
    boolean takes(Runnable step) {
        if (!alive) return false;
        if (paused) heldBack.add(step);
        return !paused;
    }

    /** Makes a thread's next step ready. */
    @Override
    public void execute(Runnable step) {
        if (alive) world.ready(this, step);
    }

    @Override
    public Instant now() {
        return world.instant().plus(clockError);
    }

    @Override
    public long nanoTime() {
        return world.now();
    }

    @Override
    public RandomGenerator random() {
        return world.random();
    }

    @Override
    public Thread start(String thread, Runnable work) {
        return SchedulableThreads.start(this, name + "/" + thread, () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                world.fail(e);
            }
        });
    }

    @Override
    public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
        // With a timeout of zero, because a call without one overtakes waiting threads.
        return permits.tryAcquire(count, 0, TimeUnit.NANOSECONDS) || within(atMost, () -> permits.acquire(count));
    }

    @Override
    public boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException {
        return latch.getCount() == 0 || within(atMost, latch::await);
    }

    @Override
    @SuppressWarnings("WaitNotInLoop") // the caller loops
    public long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        long until = nanoTime() + nanos;
        within(Duration.ofNanos(nanos), condition::await);
        return until - nanoTime();
    }

    private interface Wait {
        void forIt() throws InterruptedException;
    }

    /**
     * Waits with a timeout in simulated time. The JDK's timeouts use real time, so an interrupt ends the wait instead.
     */
    private boolean within(Duration atMost, Wait wait) throws InterruptedException {
        if (!atMost.isPositive()) return false;
        var over = new boolean[1];
        var waiting = Thread.currentThread();
        var timer = world.after(atMost, () -> {
            if (!alive) return;
            over[0] = true;
            waiting.interrupt();
        });
        try {
            wait.forIt();
            return true;
        } catch (InterruptedException e) {
            if (over[0]) return false;
            throw e;
        } finally {
            timer.cancel();
            if (over[0]) Thread.interrupted(); // the wait ended just before the interrupt
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
