package dev.tidings.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Scenario;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Add to these lists, and never remove a word: scripts of users contain them. */
class ReleasedCommandTest {

    private static final String FLAGS = """
        --seconds --rounds --backlog --held --keys --rows --database --database-delay --previous --goals --json --plot
        --help -h --version -V""";

    private static final String SCENARIOS = """
        publish consume both latency waiting startup pieces outbox once events event-cases event-handling
        event-growth monitoring retry half-fails saga waiting-once outbox-latency backlog drain held-snapshot
        bystanders size console commit-to-effect postgres-effect postgres-backlog postgres-held postgres-idle
        kafka-effect kafka-consume kafka-waiting kafka-backlog slow-sagas waiting-sagas""";

    private final StringWriter err = new StringWriter();

    @Test
    void the_flags_of_all_releases_remain() {
        assertThat(Bench.commandLine().getCommandSpec().optionsMap()).containsKeys(FLAGS.split("\\s", -1));
    }

    @Test
    void each_name_of_all_releases_runs_a_scenario() {
        assertThat(SCENARIOS.split("\\s", -1))
                .allSatisfy(name -> assertThat(scenariosRunBy(name)).hasSize(1));
    }

    @Test
    void a_retired_name_runs_its_successor_once_and_says_so() {
        assertThat(scenariosRunBy("retry", "half-fails", "saga")).containsExactly("once", "saga");

        assertThat(err.toString())
                .contains("The scenario retry is retired; once runs instead.")
                .doesNotContain("saga is retired");
    }

    private List<String> scenariosRunBy(String... names) {
        var ran = new ArrayList<String>();
        var stubs = Stream.concat(Scenarios.USUAL.stream(), Scenarios.ON_REQUEST.stream())
                .<Scenario>map(real -> new Stub(real.name(), real.description(), ran))
                .toList();
        assertThat(Bench.commandLine(stubs, List.of())
                        .setErr(new PrintWriter(err, true))
                        .execute(names))
                .isZero();
        return ran;
    }

    private record Stub(String name, String description, List<String> ran) implements Scenario {
        @Override
        public List<ScenarioResult> run(BenchPlan plan) {
            ran.add(name);
            return List.of();
        }
    }
}
