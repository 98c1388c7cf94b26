package dev.tidings.e2e.change;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.random.RandomGenerator;

/** The environment of the system, in which intervals and timeouts pass faster. The wall clock does not. */
record FastTime(int factor) implements Environment {
    private static final Environment SYSTEM = Environment.system();

    @Override
    public Instant now() {
        return SYSTEM.now();
    }

    @Override
    public long nanoTime() {
        return SYSTEM.nanoTime() * factor;
    }

    @Override
    public RandomGenerator random() {
        return SYSTEM.random();
    }

    @Override
    public Thread start(String name, Runnable work) {
        return SYSTEM.start(name, work);
    }

    @Override
    public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
        return SYSTEM.tryAcquire(permits, count, atMost.dividedBy(factor));
    }

    @Override
    public boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException {
        return SYSTEM.await(latch, atMost.dividedBy(factor));
    }

    @Override
    public long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        return SYSTEM.awaitNanos(condition, nanos / factor) * factor;
    }
}
