package dev.tidings.benchmarks;

import dev.tidings.benchmarks.scenario.BenchPlan;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes runs cheap whose figures nobody reads. Their workers end before the optimising compiler could pay off. */
public final class ShortRuns implements BeforeAllCallback, AfterAllCallback {

    private static final String OPTIONS = "bench.options";

    /** Returns one round without a warm-up. A turn without a message is repeated, so no test depends on a rate. */
    public static BenchPlan of(double seconds) {
        return new BenchPlan(seconds, 1, 20_000, seconds).warmedAtMost(0);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        System.setProperty(OPTIONS, "-XX:TieredStopAtLevel=1;-XX:+UseSerialGC");
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.clearProperty(OPTIONS);
    }
}
