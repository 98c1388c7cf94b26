package dev.tidings.torture.world;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** Starts tasks at a given rate and limits the number of running tasks. */
public final class Pace {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int WAVE_SECONDS = 20;

    private final int mostUnderWay;
    private final Semaphore free;
    private volatile boolean stopped;

    public Pace(int mostUnderWay) {
        this.mostUnderWay = mostUnderWay;
        this.free = new Semaphore(mostUnderWay);
    }

    /**
     * Runs the task for each number from 1 to {@code count}, each on its own thread. Returns when all have ended.
     *
     * @param perSecond 0 for no limit
     */
    public void run(int count, int perSecond, IntConsumer task) throws InterruptedException {
        run(count, perSecond, false, task);
    }

    /** @param inWaves whether most tasks of each wave are due at its start, so that the load saturates and then falls */
    public void run(int count, int perSecond, boolean inWaves, IntConsumer task) throws InterruptedException {
        long began = System.nanoTime();
        for (int number = 1; number <= count && !stopped; number++) {
            if (perSecond > 0) {
                long due = began + (inWaves ? dueInWaves(number, perSecond) : number * SECOND / perSecond);
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime()); // keeps the rate
            }
            free.acquire();
            start(number, task);
        }
        free.acquire(mostUnderWay);
        free.release(mostUnderWay);
    }

    /** Returns the nanoseconds after the start. The last fifth of a wave's tasks is spread over its time. */
    static long dueInWaves(int number, int perSecond) {
        long tasks = (long) WAVE_SECONDS * perSecond;
        long late = Math.max(0, 5 * (number % tasks) - 4 * tasks);
        return (number / tasks * tasks + late) * SECOND / perSecond;
    }

    private void start(int number, IntConsumer task) {
        Thread.ofVirtual().name("load-" + number).start(() -> {
            try {
                task.accept(number);
            } finally {
                free.release();
            }
        });
    }

    /** Stops starting tasks. */
    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }
}
