package dev.tidings.benchmarks.report;

import static dev.tidings.benchmarks.report.Outcomes.series;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class GoalsTest {

    private static final ScenarioResult CONSUME = ScenarioResult.ofRates(
            "consume",
            "",
            "client",
            List.of(
                    series("client", 1000),
                    series("Tidings", 1500),
                    series("Tidings, batched", 9000),
                    series(Series.previous("Tidings"), 3000),
                    series("slow", 500),
                    series("<fast> & co", 2000)));

    private static final ScenarioResult SAGA = ScenarioResult.ofTimes(
            "saga",
            "",
            "by hand",
            List.of(series("saga", 1200), series("by hand", 1000), series(Series.previous("saga"), 600)));

    private static final List<Standing> STANDINGS = Standing.of(
            List.of(
                    Goal.bestOfAll("consume", "consume", "Tidings"),
                    Goal.of("failed", "failed", "Tidings", 1),
                    Goal.of("saga", "saga", "saga", 1)),
            List.of(CONSUME, SAGA));

    @Test
    void a_scenario_without_figures_has_no_row() {
        assertThat(STANDINGS).extracting(Standing::row).containsExactly("consume", "saga");
    }

    @Test
    void the_best_other_library_is_never_tidings() {
        assertThat(row("consume"))
                .containsSubsequence("client: 1,000", "<fast> & co: 2.00", "3.00 (", "1.50 (", "0.50 (");
        assertThat(STANDINGS.getLast().other()).isNull();
    }

    @Test
    void a_time_becomes_a_rate_so_that_more_is_better_in_each_row() {
        assertThat(row("saga")).containsSubsequence("0.60 (", "1.20 (", "2.00 (", "12.0 / – / 12.0 / 12.0");
    }

    private static String row(String name) {
        return new GoalTable(STANDINGS)
                .text(false)
                .lines()
                .filter(line -> line.startsWith(name))
                .findFirst()
                .orElseThrow();
    }
}
