package dev.tidings.resilience4j;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * Settings of a circuit breaker. Immutable.
 *
 * @param failureRate percentage of failed calls that opens the breaker, above 0 to 100
 * @param slowCall a call that takes longer is slow
 * @param slowRate percentage of slow calls that opens the breaker, above 0 to 100
 * @param window number of last calls that both percentages refer to
 * @param leastCalls number of calls before the breaker can open, 1 to {@code window}
 * @param open how long the breaker then refuses all calls
 * @param probes number of calls after that time that decide whether the breaker closes
 */
public record BreakerSettings(
        float failureRate, Duration slowCall, float slowRate, int window, int leastCalls, Duration open, int probes) {

    /**
     * Opens if half of the last 20 calls failed, or if all of them took longer than a minute, after 10 calls at least.
     * Stays open for 10 s, then allows 3 probes.
     */
    public static final BreakerSettings DEFAULT =
            new BreakerSettings(50, Duration.ofMinutes(1), 100, 20, 10, Duration.ofSeconds(10), 3);

    public BreakerSettings {
        requireNonNull(slowCall, "slowCall");
        requireNonNull(open, "open");
        requirePercent("failureRate", failureRate);
        requirePercent("slowRate", slowRate);
        if (slowCall.toMillis() < 1) throw new IllegalArgumentException("slowCall must be at least 1 ms: " + slowCall);
        if (window < 1) throw new IllegalArgumentException("window must be at least 1: " + window);
        if (leastCalls < 1 || leastCalls > window)
            throw new IllegalArgumentException("leastCalls must be 1 to the window of " + window + ": " + leastCalls);
        if (open.toMillis() < 1) throw new IllegalArgumentException("open must be at least 1 ms: " + open);
        if (probes < 1) throw new IllegalArgumentException("probes must be at least 1: " + probes);
    }

    private static void requirePercent(String name, float value) {
        if (!(value > 0 && value <= 100))
            throw new IllegalArgumentException(name + " must be above 0 and at most 100 percent: " + value);
    }

    public BreakerSettings failureRate(float failureRate) {
        return new BreakerSettings(failureRate, slowCall, slowRate, window, leastCalls, open, probes);
    }

    /** Sets how long a call may take before it is slow, and the percentage of slow calls that opens the breaker. */
    public BreakerSettings slow(Duration slowCall, float slowRate) {
        return new BreakerSettings(failureRate, slowCall, slowRate, window, leastCalls, open, probes);
    }

    public BreakerSettings window(int window, int leastCalls) {
        return new BreakerSettings(failureRate, slowCall, slowRate, window, leastCalls, open, probes);
    }

    public BreakerSettings open(Duration open) {
        return new BreakerSettings(failureRate, slowCall, slowRate, window, leastCalls, open, probes);
    }

    public BreakerSettings probes(int probes) {
        return new BreakerSettings(failureRate, slowCall, slowRate, window, leastCalls, open, probes);
    }
}
