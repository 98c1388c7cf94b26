package dev.tidings.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.random.RandomGenerator;

/**
 * The source of time, randomness and threads. In a simulation, hours pass in a second, and randomness follows from a
 * seed. Thread-safe.
 */
public interface Environment {

    /** Returns the environment of the system. */
    static Environment system() {
        return SystemEnvironment.INSTANCE;
    }

    /** Returns the wall-clock time, for messages and people. Measure durations by {@link #nanoTime()}. */
    Instant now();

    /** Returns a time as {@link System#nanoTime()} does. */
    long nanoTime();

    /** Returns a generator for jitter and ids, not for secrets. Thread-safe. */
    RandomGenerator random();

    /**
     * Starts a daemon platform thread, for work that runs all the time.
     *
     * @param work must wait only with the methods of this environment
     */
    Thread start(String name, Runnable work);

    /** Acquires permits as {@link Semaphore#tryAcquire(int, long, java.util.concurrent.TimeUnit)} does. */
    boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException;

    /** Waits as {@link CountDownLatch#await(long, java.util.concurrent.TimeUnit)} does. */
    boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException;

    /** Waits as {@link Condition#awaitNanos} does. The caller holds the condition's lock, and waits in a loop. */
    long awaitNanos(Condition condition, long nanos) throws InterruptedException;
}
