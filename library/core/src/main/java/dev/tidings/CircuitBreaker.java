package dev.tidings;

import java.time.Duration;

/**
 * A switch that stops calls to a failing service, and lets a few through later to test it. An open circuit breaker
 * becomes half open by itself. Module {@code tidings-resilience4j} has an implementation.
 *
 * <p>Must be thread-safe. No method may block or throw an exception.
 */
public interface CircuitBreaker {

    /** The state of a circuit breaker. */
    enum State {
        /** All calls go through. */
        CLOSED,
        /** No call goes through. */
        OPEN,
        /** A few calls go through. Their results decide whether it closes or opens. */
        HALF_OPEN
    }

    /** Returns the name for health and logs. */
    String name();

    /** Returns the current state. */
    State state();

    /**
     * Returns whether a call may begin now. If so, the caller must report its end with {@link #succeeded},
     * {@link #failed} or {@link #notBegun}.
     */
    boolean tryBegin();

    /**
     * Reports that a call succeeded.
     *
     * @param took the duration of the call; many slow calls may also open the circuit breaker
     */
    void succeeded(Duration took);

    /**
     * Reports that a call failed. After a failure of its own broker or database, Tidings calls {@link #notBegun}
     * instead.
     */
    void failed(Duration took, Throwable failure);

    /** Reports that a permitted call was not made, or that its result does not count. */
    void notBegun();

    /**
     * Returns whether a failure may belong to an outage, although too few calls have failed to open this circuit breaker.
     * Tidings asks after the last attempt of a message. While the answer is true, it repeats that attempt for up to an hour, and
     * does not report these repetitions to {@link #failed}. Default false.
     *
     * @param sinceLastFailure the time since the message failed before; a second if it is unknown. A call that has succeeded
     *     within this time shows that there is no outage
     */
    default boolean suspectsOutage(Throwable failure, Duration sinceLastFailure) {
        return false;
    }

    /**
     * Adds a listener for changes of the state.
     *
     * @param listener runs after each change, on any thread; must not block
     * @return an action that removes the listener
     */
    Runnable onChange(Runnable listener);
}
