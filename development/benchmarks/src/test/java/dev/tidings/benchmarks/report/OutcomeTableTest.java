package dev.tidings.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class OutcomeTableTest {

    private static final String ESCAPE = "\u001b";

    @Test
    void a_row_shows_rate_ratio_and_costs() {
        var row = row(Outcomes.PUBLISH, "Tidings ");

        assertThat(row)
                .contains("2,700 (500–3,000)", "0.90 (0.50–1.50)", "2.00", "9.00", "20.0", "30.0", "1,536", "12.0");
    }

    @Test
    void the_ratio_column_names_the_baseline() {
        assertThat(text(Outcomes.PUBLISH)).contains("ratio to amqp-client");
        assertThat(row(Outcomes.PUBLISH, "amqp-client ").split(" {3,}", -1)).contains("1");
    }

    @Test
    void settings_of_the_contenders_follow_the_table() {
        assertThat(text(Outcomes.PUBLISH)).contains("Tidings: Tidings at its best");
    }

    @Test
    void a_value_that_was_not_measured_is_a_dash() {
        assertThat(row(Outcomes.STARTUP, "demo ").split(" {3,}", -1))
                .endsWith("–", "8.00 (8.00–8.00)", "–", "–", "–", "–", "–", "–", "–", "–");
    }

    @Test
    void columns_are_aligned() {
        var table = new Table(List.of("name", "n"), List.of(List.of("a", "1,000"), List.of("longer", "1")));

        assertThat(table.text(false).lines())
                .containsExactly("name         n", "a        1,000", "longer       1")
                .map(String::length)
                .containsOnly(14);
    }

    @Test
    void there_are_colours_only_for_a_terminal() {
        assertThat(new ResultTable(Outcomes.PUBLISH, true).text()).contains(ESCAPE);
        assertThat(text(Outcomes.PUBLISH)).doesNotContain(ESCAPE);
    }

    private static String row(ScenarioResult outcome, String begin) {
        return text(outcome)
                .lines()
                .filter(line -> line.startsWith(begin))
                .findFirst()
                .orElseThrow();
    }

    private static String text(ScenarioResult outcome) {
        return new ResultTable(outcome, false).text();
    }
}
