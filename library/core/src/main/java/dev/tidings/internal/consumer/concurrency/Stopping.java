package dev.tidings.internal.consumer.concurrency;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Tells the threads of a consumer that it stops, and ends their waits. Thread-safe. */
public final class Stopping {

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    private final Environment environment;
    private final CountDownLatch begun = new CountDownLatch(1);
    private volatile boolean timeIsUp;

    public Stopping(Environment environment) {
        this.environment = environment;
    }

    public void begin() {
        begun.countDown();
    }

    public boolean begun() {
        return begun.getCount() == 0;
    }

    /**
     * Ends the time for handlers. From now on they are interrupted, so their exceptions say nothing about their
     * messages.
     */
    public void callTime() {
        timeIsUp = true;
    }

    public boolean timeIsUp() {
        return timeIsUp;
    }

    /**
     * Waits before a retry. The wait doubles with each retry, up to 10 s. An interrupt does not end it.
     *
     * @param first the first wait
     * @param times 1 for the first wait
     * @return whether the consumer stops
     */
    public boolean during(Duration first, int times) {
        var doubled = first.multipliedBy(1L << Math.min(times - 1, 20));
        var wait = doubled.compareTo(LONGEST_WAIT) < 0 ? doubled : LONGEST_WAIT;
        long until = environment.nanoTime() + wait.toNanos();
        while (true) {
            try {
                return environment.await(begun, Duration.ofNanos(until - environment.nanoTime()));
            } catch (InterruptedException e) {
                // A handler may have left the interrupt behind. A real one comes only after begin(), which ends this
                // wait.
            }
        }
    }
}
