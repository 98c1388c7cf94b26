package dev.tidings.rabbitmq;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.random.RandomGenerator;

/** The system's environment, but the test moves the monotonic clock and answers each wait for permits. */
record ManualTime(AtomicLong nanos, Wait onWait) implements Environment {

    interface Wait {
        boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException;
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
        return onWait.tryAcquire(permits, count, atMost);
    }

    @Override
    public Instant now() {
        return Environment.system().now();
    }

    @Override
    public RandomGenerator random() {
        return Environment.system().random();
    }

    @Override
    public Thread start(String name, Runnable work) {
        return Environment.system().start(name, work);
    }

    @Override
    public boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException {
        return Environment.system().await(latch, atMost);
    }

    @Override
    public long awaitNanos(Condition condition, long atMost) throws InterruptedException {
        return Environment.system().awaitNanos(condition, atMost);
    }
}
