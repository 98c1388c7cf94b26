package dev.tidings.postgres.internal.eventstore;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.random.RandomGenerator;

/** The environment of the system, in which a test can skip time. After that, waits for a latch end within a second. */
final class SkippingEnvironment implements Environment {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final Environment system = Environment.system();
    private final AtomicLong skipped = new AtomicLong();

    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    @Override
    public Instant now() {
        return system.now();
    }

    @Override
    public long nanoTime() {
        return system.nanoTime() + skipped.get();
    }

    @Override
    public RandomGenerator random() {
        return system.random();
    }

    @Override
    public Thread start(String name, Runnable work) {
        return system.start(name, work);
    }

    @Override
    public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
        return system.tryAcquire(permits, count, atMost);
    }

    @Override
    public boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException {
        long end = nanoTime() + atMost.toNanos();
        do {
            if (system.await(latch, atMost.compareTo(BETWEEN_LOOKS) < 0 ? atMost : BETWEEN_LOOKS)) return true;
        } while (skipped.get() == 0 && nanoTime() - end < 0);
        return false;
    }

    @Override
    public long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        return system.awaitNanos(condition, nanos);
    }
}
