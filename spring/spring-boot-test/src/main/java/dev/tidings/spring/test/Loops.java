package dev.tidings.spring.test;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.random.RandomGenerator;

/**
 * The system's environment, in which a test can wake the background loops. Otherwise each of them would take up to a
 * second to see that work is due. Loops are known by the names of their threads. Thread-safe.
 */
final class Loops implements Environment {

    static final String SCHEDULE = "tidings-schedule";
    static final String SAGAS = "tidings-sagas";
    static final String PAUSES = "tidings-pauses";

    /** Follows the name of a queue. */
    static final String RETURNS = "-returns";

    /** Precedes the name of a projection. */
    static final String PROJECTION = "tidings-projection-";

    /** Tells the loops of the queues, the schedule and the sagas whether to look. */
    private static final String DUE_WORK = "tidings-due-work";

    private static final Set<String> SINGLE = Set.of(SCHEDULE, SAGAS, PAUSES, DUE_WORK);
    private static final Duration LEAP = Duration.ofHours(1);

    /**
     * A projection keeps the time of its next attempt in memory, so its own clock leaps when a test wakes it. The thread
     * of its handlers inherits that clock.
     */
    private static final ThreadLocal<Long> AHEAD = new InheritableThreadLocal<>() {
        @Override
        protected Long initialValue() {
            return 0L;
        }
    };

    private final Environment system = Environment.system();
    private final Map<String, Semaphore> sleeps = new ConcurrentHashMap<>();
    private final Set<String> woken = ConcurrentHashMap.newKeySet();

    /** Ends the sleep of the loops whose names begin like this, or skips their next sleep. */
    void wake(String name) {
        if (name.endsWith(RETURNS) || name.equals(SCHEDULE) || name.equals(SAGAS)) wake(DUE_WORK);
        sleeps.forEach((loop, sleep) -> {
            if (!loop.startsWith(name)) return;
            woken.add(loop);
            if (sleep.availablePermits() == 0) sleep.release();
        });
    }

    @Override
    public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
        var loop = Thread.currentThread().getName();
        boolean isProjection = loop.startsWith(PROJECTION);
        if (isProjection || loop.endsWith(RETURNS) || SINGLE.contains(loop)) sleeps.put(loop, permits);
        boolean acquired = system.tryAcquire(permits, count, atMost);
        if (woken.remove(loop) && isProjection) AHEAD.set(AHEAD.get() + LEAP.toNanos());
        return acquired;
    }

    @Override
    public long nanoTime() {
        return system.nanoTime() + AHEAD.get();
    }

    @Override
    public Instant now() {
        return system.now();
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
    public boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException {
        return system.await(latch, atMost);
    }

    @Override
    public long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        return system.awaitNanos(condition, nanos);
    }
}
