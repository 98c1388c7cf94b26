package dev.tidings.benchmarks.report;

import java.util.List;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Results and their environment.
 *
 * @param goals empty if nobody asked for them
 */
public record Report(Machine environment, List<ScenarioResult> outcomes, List<Standing> goals) {

    public Report {
        outcomes = List.copyOf(outcomes);
        goals = List.copyOf(goals);
    }

    public Report(Machine environment, List<ScenarioResult> outcomes) {
        this(environment, outcomes, List.of());
    }

    /**
     * Returns each contender's rounds and their summary. A missing value is {@value Measurement#UNKNOWN} in a round and
     * null in the summary.
     */
    public String json() {
        var scenarios = outcomes.stream().map(Report::section).toList();
        return JsonMapper.builder()
                .enable(SerializationFeature.INDENT_OUTPUT)
                .build()
                .writeValueAsString(new Document(environment, goals, scenarios));
    }

    private static Section section(ScenarioResult outcome) {
        return new Section(
                outcome.scenario(),
                outcome.explanation(),
                outcome.baseline(),
                outcome.series().stream()
                        .map(series -> new Participant(
                                series.contender(), series.settings(), Figures.of(series, outcome), series.rounds()))
                        .toList());
    }

    private record Document(Machine environment, List<Standing> goals, List<Section> scenarios) {}

    private record Section(String name, String explanation, String baseline, List<Participant> contenders) {}

    private record Participant(String name, String settings, Figures figures, List<Measurement> rounds) {}
}
