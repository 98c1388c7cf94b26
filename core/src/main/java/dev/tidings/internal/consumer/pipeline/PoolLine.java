package dev.tidings.internal.consumer.pipeline;

import dev.tidings.UnavailableException;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Lets only a few handlers of an instance wait in the pool. The others wait here, in their order. So the relay and the
 * renewals of leases get a connection soon, even if thousands of handlers want one. Thread-safe.
 */
public final class PoolLine {

    static final int PLACES = 16;

    /** After this time a handler goes on to the pool, which has a timeout of its own. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private final Semaphore places = new Semaphore(PLACES, true);
    private final Environment environment;
    private volatile @Nullable UnavailableException lastFailure;

    public PoolLine(Environment environment) {
        this.environment = environment;
    }

    /**
     * Waits for a place.
     *
     * @throws UnavailableException if the pool has failed another handler meanwhile. Otherwise all would wait for a dead
     *     database one after another
     */
    @SuppressWarnings("ReferenceEquality") // each failure is a new object
    Place enter() {
        if (!places.hasQueuedThreads() && places.tryAcquire()) return new Place(true);
        var before = lastFailure;
        var place = new Place(acquire());
        var failure = lastFailure;
        if (failure == null || failure == before) return place;
        place.close();
        throw new UnavailableException(String.valueOf(failure.getMessage()), failure);
    }

    private boolean acquire() {
        try {
            return environment.tryAcquire(places, 1, LONGEST_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the pool must see the interrupt
            return false;
        }
    }

    /** The place of one handler, until it has its connection. For its thread only. */
    final class Place implements AutoCloseable {
        private boolean isHeld;

        private Place(boolean isHeld) {
            this.isHeld = isHeld;
        }

        /** Passes a failure on to those who wait, unless the handler had its connection, or was interrupted. */
        void failed(UnavailableException failure) {
            if (isHeld && !Thread.currentThread().isInterrupted()) lastFailure = failure;
        }

        @Override
        public void close() {
            if (isHeld) places.release();
            isHeld = false;
        }
    }

    /**
     * The lines of an instance.
     *
     * @param toBegin for frameworks that take the connection when a transaction begins
     * @param toConnect for transactions that take it at its first use; handlers without SQL never wait there
     */
    public record Lines(PoolLine toBegin, PoolLine toConnect) {
        public static Lines of(Environment environment) {
            return new Lines(new PoolLine(environment), new PoolLine(environment));
        }
    }
}
