package dev.tidings.internal.assembly;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What one part does at the start, and at the stages of a stop. {@link Lifecycle} runs each step at most once. It also
 * stops a part that has not started, and may start one after {@code stopConsuming()}. Immutable.
 */
record Part(Runnable start, boolean consumes, Map<Stage, Consumer<Supplier<Duration>>> stops) {

    static Part startedBy(Runnable start) {
        return new Part(start, false, Map.of());
    }

    /** Returns a part that runs code of the application. It may start after the parts that follow it. */
    static Part consuming(Runnable start) {
        return new Part(start, true, Map.of());
    }

    static Part withoutStart() {
        return startedBy(() -> {});
    }

    Part at(Stage stage, Runnable step) {
        return waitingAt(stage, left -> step.run());
    }

    /** @param step gets the rest of the drain timeout */
    Part waitingAt(Stage stage, Consumer<Supplier<Duration>> step) {
        var all = new EnumMap<Stage, Consumer<Supplier<Duration>>>(Stage.class);
        all.putAll(stops);
        if (all.put(stage, step) != null) throw new IllegalArgumentException("two steps at " + stage);
        return new Part(start, consumes, all);
    }
}
