package dev.tidings.simulation;

import dev.tidings.CircuitBreaker;
import dev.tidings.testkit.internal.simulation.Simulation;
import java.time.Duration;

/**
 * A circuit breaker that opens at the second failure in a row. It is half open one second later, and closes at the next
 * success. For the threads of one simulated process.
 */
public final class SimulatedBreaker implements CircuitBreaker {

    private static final int FAILURES = 2;
    private static final Duration OPEN = Duration.ofSeconds(1);

    private final Simulation world;
    private final String name;
    private State state = State.CLOSED;
    private int failures;
    private Runnable listener = () -> {};

    public SimulatedBreaker(Simulation world, String name) {
        this.world = world;
        this.name = name;
    }

    @Override
    public String name() {
        return name;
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
    public void succeeded(Duration took) {
        failures = 0;
        if (state == State.HALF_OPEN) become(State.CLOSED);
    }

    @Override
    public void failed(Duration took, Throwable failure) {
        failures++;
        if (state == State.OPEN || (state == State.CLOSED && failures < FAILURES)) return;
        become(State.OPEN);
        world.after(OPEN, () -> become(State.HALF_OPEN));
    }

    @Override
    public void notBegun() {}

    @Override
    public Runnable onChange(Runnable listener) {
        this.listener = listener;
        return () -> this.listener = () -> {};
    }

    private void become(State next) {
        state = next;
        listener.run();
    }
}
