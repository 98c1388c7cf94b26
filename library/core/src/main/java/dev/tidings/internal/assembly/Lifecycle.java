package dev.tidings.internal.assembly;

import dev.tidings.internal.background.AllSteps;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Starts parts in the order of their list, and stops them {@linkplain Stage stage by stage}. A step of a stop that
 * fails does not keep the others from running. Thread-safe; all methods are idempotent and legal in any order.
 */
public final class Lifecycle {

    private final List<Part> parts;
    private final Duration drainTimeout;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock(); // not synchronized, because a caller may wait long
    private final List<Part> unstarted; // guarded by lock
    private boolean stoppedConsuming; // guarded by lock
    private boolean closed; // guarded by lock

    Lifecycle(List<Part> parts, Duration drainTimeout, Environment environment) {
        this.parts = List.copyOf(parts);
        this.unstarted = new ArrayList<>(parts);
        this.drainTimeout = drainTimeout;
        this.environment = environment;
    }

    public void start() {
        start(part -> true);
    }

    public void startWithoutConsuming() {
        start(part -> !part.consumes());
    }

    /** Closes all parts if one fails to start. The caller gets the first failure. */
    private void start(Predicate<Part> isWanted) {
        lock.lock();
        try {
            if (closed) return;
            var wanted = unstarted.stream().filter(isWanted).toList();
            unstarted.removeIf(isWanted);
            for (var part : wanted) part.start().run();
        } catch (RuntimeException | Error e) {
            closeBecauseOf(e);
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private void closeBecauseOf(Throwable failure) {
        try {
            close();
        } catch (RuntimeException | Error e) {
            failure.addSuppressed(e);
        }
    }

    public void stopConsuming() {
        lock.lock();
        try {
            if (stoppedConsuming) return;
            stoppedConsuming = true;
            long deadline = environment.nanoTime() + drainTimeout.toNanos();
            Supplier<Duration> left = () -> Duration.ofNanos(Math.max(0, deadline - environment.nanoTime()));
            AllSteps.run(steps(Stage.STOP_TICKS, Stage.AWAIT_LOOPS, left));
        } finally {
            lock.unlock();
        }
    }

    public void close() {
        lock.lock();
        try {
            if (closed) return;
            closed = true;
            var steps = steps(Stage.STOP_CHORES, Stage.STOP_CHORES, () -> Duration.ZERO);
            steps.add(this::stopConsuming);
            steps.addAll(steps(Stage.STOP_REPORTS, Stage.DISCONNECT, () -> Duration.ZERO));
            AllSteps.run(steps);
        } finally {
            lock.unlock();
        }
    }

    private List<Runnable> steps(Stage first, Stage last, Supplier<Duration> left) {
        var steps = new ArrayList<Runnable>();
        for (var stage : EnumSet.range(first, last))
            for (var part : parts) {
                var step = part.stops().get(stage);
                if (step != null) steps.add(() -> step.accept(left));
            }
        return steps;
    }
}
