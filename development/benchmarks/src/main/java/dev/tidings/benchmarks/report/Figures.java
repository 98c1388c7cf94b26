package dev.tidings.benchmarks.report;

import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Summary of one contender's rounds. A value is null if it was not measured.
 *
 * @param ratio the contender's rate, time or tail divided by the baseline's in the same round, because results change
 * over time; null if there is no baseline
 * @param seconds time from the first to the last message of a round
 * @param allocatedBytes per message
 * @param cpuNanos per message
 * @param systemNanos part of the CPU time in the kernel, per message
 * @param contextSwitches per message
 * @param roundTrips to the database, per message
 * @param databaseCpuNanos per message
 * @param compiling share of the time in which the JIT compiler had work
 * @param toRelease the rate divided by that of the same contender on the earlier release, in the same round
 */
record Figures(
        @Nullable Spread messagesPerSecond,
        @Nullable Spread ratio,
        @Nullable Spread seconds,
        @Nullable Spread p50Nanos,
        @Nullable Spread p99Nanos,
        @Nullable Spread p999Nanos,
        @Nullable Spread maxNanos,
        @Nullable Spread allocatedBytes,
        @Nullable Spread cpuNanos,
        @Nullable Spread systemNanos,
        @Nullable Spread contextSwitches,
        @Nullable Spread roundTrips,
        @Nullable Spread databaseCpuNanos,
        @Nullable Spread compiling,
        @Nullable Spread toRelease,
        @Nullable Spread busyPercent,
        @Nullable Spread p50Ratio,
        @Nullable Spread p99Ratio,
        @Nullable Spread databaseCpuRatio) {

    static Figures of(Series series, ScenarioResult outcome) {
        return new Figures(
                spread(series, Measurement::rate),
                ratio(series, outcome, round -> compared(round, outcome)),
                spread(series, round -> round.nanos() / 1e9),
                spread(series, round -> known(round.p50Nanos())),
                spread(series, round -> known(round.p99Nanos())),
                spread(series, round -> known(round.p999Nanos())),
                spread(series, round -> known(round.maxNanos())),
                spread(series, round -> known(round.allocatedBytes()) / round.messages()),
                spread(series, Measurement::cpuPerMessage),
                spread(series, round -> known(round.systemNanos()) / round.messages()),
                spread(series, round -> known(round.contextSwitches()) / round.messages()),
                spread(series, round -> known(round.roundTrips()) / round.messages()),
                spread(series, round -> known(round.databaseCpuNanos()) / round.messages()),
                spread(series, Measurement::compiling),
                outcome.named(Series.previous(series.contender()))
                        .map(previous -> rates(series, previous))
                        .orElse(null),
                spread(series, round -> known(round.busyPercent())),
                ratio(series, outcome, round -> known(round.p50Nanos())),
                ratio(series, outcome, round -> known(round.p99Nanos())),
                ratio(series, outcome, round -> known(round.databaseCpuNanos()) / round.messages()));
    }

    /** Returns the ratios of the rates, round by round. */
    static @Nullable Spread rates(Series series, Series other) {
        return pairs(series, other, Measurement::rate);
    }

    private static @Nullable Spread ratio(Series series, ScenarioResult outcome, ToDoubleFunction<Measurement> value) {
        return outcome.named(outcome.baseline())
                .map(baseline -> pairs(series, baseline, value))
                .orElse(null);
    }

    private static @Nullable Spread pairs(Series series, Series other, ToDoubleFunction<Measurement> value) {
        int rounds = Math.min(series.rounds().size(), other.rounds().size());
        return Spread.of(IntStream.range(0, rounds)
                .mapToDouble(i -> value.applyAsDouble(series.rounds().get(i))
                        / value.applyAsDouble(other.rounds().get(i))));
    }

    private static double compared(Measurement round, ScenarioResult outcome) {
        return switch (outcome.compared()) {
            case RATE -> round.rate();
            case TIME -> 1 / round.rate();
            case P50 -> known(round.p50Nanos());
            case P99 -> known(round.p99Nanos());
        };
    }

    private static @Nullable Spread spread(Series series, ToDoubleFunction<Measurement> value) {
        return Spread.of(series.rounds().stream().mapToDouble(value));
    }

    private static double known(long value) {
        return value == Measurement.UNKNOWN ? Double.NaN : value;
    }
}
