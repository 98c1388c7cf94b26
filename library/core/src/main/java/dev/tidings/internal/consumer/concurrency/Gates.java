package dev.tidings.internal.consumer.concurrency;

import dev.tidings.CircuitBreaker;

/**
 * The gates that can hold up the messages of one consumer.
 *
 * @param isolation shared by all consumers of the application
 */
public record Gates(Stopping stopping, PauseGate pause, RateGate rate, BreakerGate breaker, IsolationGate isolation) {

    /** Returns whether no message passes now: the subscription is paused, or its circuit breaker is open. */
    public boolean areShut() {
        return pause.isPaused() || breaker.state() == CircuitBreaker.State.OPEN;
    }
}
