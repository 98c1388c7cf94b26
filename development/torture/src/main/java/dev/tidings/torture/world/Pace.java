package dev.tidings.torture.world;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** Starts tasks at a given rate and limits the number of running tasks. */
public final class Pace {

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
        long began = System.nanoTime();
        for (int number = 1; number <= count && !stopped; number++) {
            if (perSecond > 0) {
                long due = began + number * TimeUnit.SECONDS.toNanos(1) / perSecond;
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime()); // keeps the rate
            }
            free.acquire();
            start(number, task);
        }
        free.acquire(mostUnderWay);
        free.release(mostUnderWay);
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
