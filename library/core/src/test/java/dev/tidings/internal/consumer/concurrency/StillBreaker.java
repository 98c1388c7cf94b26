package dev.tidings.internal.consumer.concurrency;

import dev.tidings.CircuitBreaker;
import java.time.Duration;

/** A circuit breaker that never changes its state. Not a record: two of them are never equal. */
public class StillBreaker implements CircuitBreaker {

    private final State state;

    public StillBreaker(State state) {
        this.state = state;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public String name() {
        return "still";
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
