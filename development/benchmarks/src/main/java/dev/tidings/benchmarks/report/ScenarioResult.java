package dev.tidings.benchmarks.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Optional;

/**
 * The result of one scenario.
 *
 * @param scenario name on the command line, with a suffix if the scenario has several results
 * @param explanation description of the measurement in one line
 * @param baseline contender that the others are compared with; empty if there is none
 * @param timelines progress of the contenders' processes, if the scenario records it
 */
public record ScenarioResult(
        String scenario,
        String explanation,
        String baseline,
        Compared compared,
        List<Series> series,
        @JsonIgnore List<Timeline> timelines) {

    public ScenarioResult {
        series = List.copyOf(series);
        timelines = List.copyOf(timelines);
    }

    private ScenarioResult(
            String scenario, String explanation, String baseline, Compared compared, List<Series> series) {
        this(scenario, explanation, baseline, compared, series, List.of());
    }

    /** The value that is compared with the baseline. */
    public enum Compared {
        /** Messages per second; more is better. */
        RATE,
        /** Time for one message of a round; less is better. */
        TIME,
        /** Median latency; less is better. */
        P50,
        /** 99th percentile of the latency; less is better. */
        P99
    }

    public static ScenarioResult ofRates(String scenario, String explanation, String baseline, List<Series> series) {
        return new ScenarioResult(scenario, explanation, baseline, Compared.RATE, series);
    }

    public static ScenarioResult ofTimes(String scenario, String explanation, String baseline, List<Series> series) {
        return new ScenarioResult(scenario, explanation, baseline, Compared.TIME, series);
    }

    public static ScenarioResult ofMedians(String scenario, String explanation, String baseline, List<Series> series) {
        return new ScenarioResult(scenario, explanation, baseline, Compared.P50, series);
    }

    public static ScenarioResult ofTails(String scenario, String explanation, String baseline, List<Series> series) {
        return new ScenarioResult(scenario, explanation, baseline, Compared.P99, series);
    }

    Optional<Series> named(String contender) {
        return series.stream()
                .filter(each -> each.contender().equals(contender))
                .findFirst();
    }

    public ScenarioResult over(List<Timeline> timelines) {
        return new ScenarioResult(scenario, explanation, baseline, compared, series, timelines);
    }

    public static ScenarioResult alone(String scenario, String explanation, List<Series> series) {
        return new ScenarioResult(scenario, explanation, "", Compared.RATE, series);
    }
}
