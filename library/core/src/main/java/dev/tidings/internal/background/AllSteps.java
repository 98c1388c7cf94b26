package dev.tidings.internal.background;

import java.util.ArrayList;
import java.util.List;

/** Runs several steps even if some of them fail. */
public final class AllSteps {

    private AllSteps() {}

    /** Runs the steps in order, then throws the first failure. Later failures are suppressed in it. */
    @SuppressWarnings("CatchingUnchecked")
    public static void run(List<Runnable> steps) {
        var failures = new ArrayList<Throwable>();
        for (var step : steps) {
            try {
                step.run();
            } catch (Throwable e) {
                failures.add(e);
            }
        }
        if (failures.isEmpty()) return;
        var first = failures.removeFirst();
        failures.stream().filter(later -> !later.equals(first)).forEach(first::addSuppressed);
        rethrow(first);
    }

    private static void rethrow(Throwable failure) {
        if (failure instanceof Error error) throw error;
        if (failure instanceof RuntimeException exception) throw exception; // a Runnable throws nothing else
    }
}
