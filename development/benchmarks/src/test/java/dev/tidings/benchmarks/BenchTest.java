package dev.tidings.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.Outcomes;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-tools")
class BenchTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final List<String> ran = new ArrayList<>();

    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it
    private Path directory;

    @Test
    void help_lists_the_scenarios_with_descriptions() {
        assertThat(execute("--help")).isZero();

        assertThat(out.toString()).contains("publish", "does publish", "size", "does size", "--plot");
    }

    @Test
    void the_default_scenarios_run_five_times_each() {
        assertThat(execute()).isZero();

        assertThat(ran).containsExactly("publish 5.0 5", "consume 5.0 5");
        assertThat(out.toString()).contains("amqp-client", "2,700 (500–3,000)");
        assertThat(err.toString()).contains("publish: does publish");
    }

    @Test
    void there_are_no_colours_without_a_terminal() {
        assertThat(execute("publish")).isZero();

        assertThat(out.toString()).contains("Tidings").doesNotContain("\u001b");
    }

    @Test
    void named_scenarios_run_once_and_as_long_as_asked() {
        assertThat(execute("size", "publish", "publish", "--seconds", "0.5", "--rounds", "2"))
                .isZero();

        assertThat(ran).containsExactly("publish 0.5 2", "size 0.5 2");
    }

    @Test
    void an_invalid_database_address_is_refused() {
        assertThat(execute("publish", "--database", "postgres://here/bench")).isEqualTo(2);

        assertThat(err.toString()).contains("jdbc:postgresql://host:port/database, not postgres://here/bench");
    }

    @Test
    void a_delay_needs_its_unit() {
        assertThat(execute("publish", "--database-delay", "1")).isEqualTo(2);
        assertThat(execute("publish", "--database-delay", "-1ms")).isEqualTo(2);
        assertThat(execute("publish", "--database-delay", "0.5ms")).isZero();

        assertThat(err.toString()).contains("--database-delay must be below 100ms, such as 1ms or 0.5ms, not 1");
        assertThat(ran).hasSize(1);
    }

    @Test
    void goals_run_the_scenarios_that_have_one_and_end_with_their_table() throws IOException {
        var json = directory.resolve("report.json");
        var plot = directory.resolve("plot.svg");
        var withGoal = new Made("publish", Outcomes.PUBLISH) {
            @Override
            public List<Goal> goals() {
                return List.of(Goal.of("publish", "publish", "Tidings", 0.95));
            }
        };
        var usual = List.<Scenario>of(withGoal, made("consume", Outcomes.CONSUME));

        assertThat(execute(usual, "--goals", "--json", json.toString(), "--plot", plot.toString()))
                .isZero();

        assertThat(ran).containsExactly("publish 3.0 5");
        assertThat(out.toString()).contains("best other").doesNotContain("missed");
        assertThat(Files.readString(json)).contains("\"goal\" : 0.95", "\"met\" : false");
        assertThat(Files.readString(plot)).contains("0.90").doesNotContain("missed");
    }

    @Test
    void a_table_is_printed_although_the_next_one_of_its_scenario_fails() {
        var failing = new Made("publish", Outcomes.PUBLISH) {
            @Override
            public void run(BenchPlan plan, Consumer<ScenarioResult> results) {
                results.accept(Outcomes.PUBLISH);
                throw new BenchException("no second table");
            }
        };

        assertThat(execute(List.<Scenario>of(failing))).isOne();
        assertThat(out.toString()).contains("ratio to amqp-client");
    }

    @Test
    void an_unknown_scenario_gets_a_list_of_scenarios() {
        assertThat(execute("publish", "dance")).isEqualTo(2);

        assertThat(err.toString()).contains("dance", "publish, consume, size");
        assertThat(ran).isEmpty();
    }

    @Test
    void invalid_options_are_refused_with_a_reason() {
        assertThat(execute("--rounds", "0")).isEqualTo(2);
        assertThat(execute("--seconds", "0")).isEqualTo(2);
        assertThat(execute("--seconds", "NaN")).isEqualTo(2);
        assertThat(execute("--seconds", "many")).isEqualTo(2);
        assertThat(execute("--rows", "9")).isEqualTo(2);
        assertThat(execute("--fast")).isEqualTo(2);

        assertThat(err.toString()).contains("--rounds must be at least 1: 0", "--seconds must be more than 0");
        assertThat(ran).isEmpty();
    }

    @Test
    void an_unwritable_file_is_reported_before_anything_runs() {
        var nowhere = directory.resolve("missing").resolve("report").toString();

        assertThat(execute("--json", nowhere)).isEqualTo(2);
        assertThat(execute("--plot", nowhere)).isEqualTo(2);
        assertThat(execute("--json", directory.toString())).isEqualTo(2);

        assertThat(err.toString()).contains("Cannot write " + nowhere);
        assertThat(ran).isEmpty();
    }

    @Test
    void a_report_and_a_plot_are_written() throws IOException {
        var json = directory.resolve("report.json");
        var plot = directory.resolve("plot.svg");

        assertThat(execute("--json", json.toString(), "--plot", plot.toString()))
                .isZero();

        assertThat(Files.readString(json)).contains("\"publish\"", "\"consume\"");
        assertThat(Files.readString(plot)).contains("<svg");
    }

    @Test
    void without_a_baseline_no_plot_is_written() {
        var plot = directory.resolve("plot.svg");

        assertThat(execute("size", "--plot", plot.toString())).isZero();

        assertThat(plot).doesNotExist();
        assertThat(err.toString()).contains("Nothing to plot");
    }

    @Test
    void a_failed_scenario_keeps_the_results_of_others() throws IOException {
        var json = directory.resolve("report.json");
        var failing = new Made("consume", Outcomes.CONSUME) {
            @Override
            public List<ScenarioResult> run(BenchPlan plan) {
                throw new BenchException("the broker is on holiday");
            }
        };

        assertThat(execute(List.of(failing, made("publish", Outcomes.PUBLISH)), "--json", json.toString()))
                .isEqualTo(1);

        assertThat(err.toString()).contains("consume failed: the broker is on holiday");
        assertThat(Files.readString(json)).contains("\"publish\"").doesNotContain("\"consume\"");
    }

    private int execute(String... arguments) {
        return execute(List.of(made("publish", Outcomes.PUBLISH), made("consume", Outcomes.CONSUME)), arguments);
    }

    private int execute(List<Scenario> usual, String... arguments) {
        return Bench.commandLine(usual, List.of(made("size", Outcomes.STARTUP)))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private Made made(String name, ScenarioResult outcome) {
        return new Made(name, outcome);
    }

    /** Records its plan and returns a prepared result. */
    private class Made implements Scenario {

        private final String name;
        private final ScenarioResult outcome;

        Made(String name, ScenarioResult outcome) {
            this.name = name;
            this.outcome = outcome;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public String description() {
            return "does " + name;
        }

        @Override
        public List<ScenarioResult> run(BenchPlan plan) {
            ran.add(name + " " + plan.seconds() + " " + plan.rounds());
            return List.of(outcome);
        }
    }
}
