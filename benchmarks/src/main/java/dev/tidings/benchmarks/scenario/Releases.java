package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;

/** The same contender twice: on an earlier release, and on the current code. */
record Releases(Library library, WorkerProcess previous, WorkerProcess current) implements AutoCloseable {

    static Releases of(Library library, Place place, BenchPlan plan) {
        return new Releases(
                library, WorkerProcess.start(library, place, plan.previous()), WorkerProcess.start(library, place));
    }

    /** @param competitor makes a competitor of a name and a worker */
    List<Competitor> competitors(BiFunction<String, WorkerProcess, Competitor> competitor) {
        return List.of(competitor.apply(BenchPlan.PREVIOUS, previous), competitor.apply(library.label(), current));
    }

    @Override
    public void close() throws IOException {
        try (previous) {
            current.close();
        }
    }
}
