package dev.tidings.simulation;

import dev.tidings.testkit.internal.simulation.Wiring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs many schedules and reports their violations.
 *
 * <p>Schedules run one after another. Parallel schedules would wait for locks of the JVM, and would no longer depend on
 * their seeds alone.
 */
public final class Simulate {

    private static final int TOLD_EVERY = 250_000;

    private Simulate() {}

    /** Runs schedules with consecutive seeds, starting with this one. */
    public static Summary run(long seed, long schedules) {
        return run(seed, schedules, Failovers.NONE, soFar -> {});
    }

    /** @param listener gets the progress after every {@link #TOLD_EVERY} schedules */
    static Summary run(long seed, long schedules, Failovers failovers, Consumer<Summary> listener) {
        long began = System.nanoTime();
        var tally = new Tally();
        for (long done = 1; done <= schedules; done++) {
            tally.add(run(seed + done - 1, failovers));
            if (done % TOLD_EVERY == 0 && done < schedules)
                listener.accept(tally.summary(Duration.ofNanos(System.nanoTime() - began)));
        }
        return tally.summary(Duration.ofNanos(System.nanoTime() - began));
    }

    /** Every fifth schedule tests the event store. Without failovers, every twentieth tests sagas that wait. */
    private static ScheduleResult run(long seed, Failovers failovers) {
        if (seed % 20 == 7 && failovers == Failovers.NONE) return new WaitSchedule(seed, Wiring.SOUND).run();
        return seed % 5 == 0
                ? new EventSchedule(seed, Wiring.SOUND, failovers).run()
                : new DeliverySchedule(seed, Wiring.SOUND, failovers).run();
    }

    /**
     * The result of all schedules.
     *
     * @param violations each with its seed
     * @param medianSteps median number of steps per schedule
     * @param medianCrashes median number of process deaths per schedule
     * @param percentDirect share of the messages that the committing instance has sent itself
     */
    public record Summary(
            long schedules,
            List<String> violations,
            int medianSteps,
            int medianCrashes,
            int medianMishaps,
            long events,
            double percentDirect,
            Duration took) {

        @Override
        public String toString() {
            double seconds = Math.max(1, took.toMillis()) / 1_000.0;
            var text =
                    "%,d schedules, %,d events, %d violations; %.0f schedules a second; medians: %d steps, %d crashes, %d mishaps; %.0f%% of the messages sent by their committer%n"
                            .formatted(
                                    schedules,
                                    events,
                                    violations.size(),
                                    schedules / seconds,
                                    medianSteps,
                                    medianCrashes,
                                    medianMishaps,
                                    percentDirect);
            return text + String.join("\n", violations.subList(0, Math.min(20, violations.size())));
        }
    }

    /** Histograms instead of lists, so that millions of schedules fit into memory. */
    private static final class Tally {

        private final int[] steps = new int[100_001]; // in tens
        private final int[] crashes = new int[1_001];
        private final int[] mishaps = new int[1_001];
        private final List<String> violations = new ArrayList<>();
        private long schedules;
        private long events;
        private Traffic.Count traffic = new Traffic.Count(0, 0);

        void add(ScheduleResult result) {
            schedules++;
            traffic = traffic.plus(result.traffic());
            events += result.events();
            steps[(int) Math.min(steps.length - 1, result.steps() / 10)]++;
            crashes[Math.min(crashes.length - 1, result.crashes())]++;
            mishaps[Math.min(mishaps.length - 1, result.mishaps())]++;
            result.violation().ifPresent(what -> violations.add("seed " + result.seed() + ": " + what));
        }

        Summary summary(Duration took) {
            return new Summary(
                    schedules,
                    List.copyOf(violations),
                    10 * median(steps),
                    median(crashes),
                    median(mishaps),
                    events,
                    traffic.percentDirect(),
                    took);
        }

        private int median(int[] counts) {
            long seen = 0;
            for (int value = 0; value < counts.length; value++) {
                seen += counts[value];
                if (2 * seen >= schedules) return value;
            }
            return counts.length;
        }
    }
}
