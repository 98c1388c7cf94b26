package dev.tidings.simulation.engines;

import dev.tidings.CircuitBreaker;
import java.time.Duration;

/** A circuit breaker that never changes its state. A test overrides the methods that it changes. */
class StillBreaker implements CircuitBreaker {

    private final State state;

    StillBreaker(State state) {
        this.state = state;
    }

    @Override
    public String name() {
        return "still";
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public boolean tryBegin() {
        return state != State.OPEN;
    }

    @Override
    public void succeeded(Duration took) {}

    @Override
    public void failed(Duration took, Throwable failure) {}

    @Override
    public void notBegun() {}

    @Override
    public Runnable onChange(Runnable listener) {
        return () -> {};
    }
}
