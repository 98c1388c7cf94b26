package dev.tidings.internal.consumer.concurrency;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Runs the handler of a suspected poison message alone. If the process dies again, that message is to blame.
 * Thread-safe.
 */
public final class IsolationGate {

    /** After this time a suspect runs beside a slow handler, and other handlers run beside a slow suspect. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private static final int ALL = Integer.MAX_VALUE;

    private final Environment environment;
    private final Duration longestWait;
    private final Semaphore turn = new Semaphore(1);

    /** Fair, so that a suspect gets its turn. */
    private final Semaphore places = new Semaphore(ALL, true);

    public IsolationGate(Environment environment) {
        this(environment, LONGEST_WAIT);
    }

    IsolationGate(Environment environment, Duration longestWait) {
        this.environment = environment;
        this.longestWait = longestWait;
    }

    /**
     * Takes the one turn for suspects, which all queues share. Returns false if it is taken. A claim counts as an
     * attempt, so a second suspect that only waits would be blamed if the first one killed the process.
     */
    public boolean takeTurn() {
        return turn.tryAcquire();
    }

    public void giveTurnBack() {
        turn.release();
    }

    public <R> R amongOthers(Supplier<R> work) {
        return within(1, work);
    }

    public <R> R alone(Supplier<R> work) {
        return within(ALL, work);
    }

    private <R> R within(int wanted, Supplier<R> work) {
        boolean has = acquire(wanted);
        try {
            return work.get();
        } finally {
            if (has) places.release(wanted);
        }
    }

    private boolean acquire(int wanted) {
        try {
            // Without a timeout, tryAcquire would ignore the order of waiting threads, and a suspect would never get
            // its turn.
            return environment.tryAcquire(places, wanted, longestWait);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the handler must see the interrupt
            return places.tryAcquire(wanted);
        }
    }
}
