package dev.tidings.benchmarks.scenario.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.ShortRuns;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Like {@code ShortRunTest}, for Kafka. Each scenario fails if a message has no effect, or two. */
@ExtendWith(ShortRuns.class)
@Tag("release-tools")
class ShortKafkaRunTest {

    @Test
    void commits_of_one_spring_service_take_effect_in_another() throws Exception {
        var outcomes = new KafkaEffect().run(ShortRuns.of(0.5));

        assertThat(outcomes).hasSize(2).allSatisfy(outcome -> {
            assertThat(outcome.baseline()).startsWith("Spring stack");
            assertThat(messages(outcome)).hasSize(4).doesNotContain(0L);
        });
        assertThat(outcomes.getFirst().series().getFirst().settings()).contains("its Kafka module 2.");
        assertThat(outcomes.getLast().baseline()).endsWith("linger.ms=0");
    }

    @Test
    void each_consumer_reads_the_whole_topic() throws Exception {
        var outcome = new KafkaConsume().run(ShortRuns.of(0.02)).getFirst();

        assertThat(messages(outcome)).containsExactly(1_000L, 1_000L, 1_000L);
    }

    @Test
    void both_consumers_read_each_record_in_avro() throws Exception {
        var outcome = new KafkaAvro().run(ShortRuns.of(0.02)).getFirst();

        assertThat(messages(outcome)).containsExactly(1_000L, 1_000L);
    }

    @Test
    void waiting_handlers_keep_the_order_of_each_key() throws Exception {
        var outcome = new KafkaWaiting().run(ShortRuns.of(0.5)).getFirst();

        assertThat(messages(outcome)).containsExactly(10L, 200L);
    }

    @Test
    void a_backlog_drains_in_a_small_heap() throws Exception {
        var outcome = new KafkaBacklog()
                .run(new BenchPlan(1, 1, 5_000, 1).warmedAtMost(0))
                .getFirst();

        assertThat(messages(outcome)).containsExactly(5_000L);
        assertThat(outcome.series().getFirst().settings()).containsPattern("a heap of 2[45][0-9] MB");
    }

    @Test
    void each_scenario_of_the_bridge_forwards_all_events() throws Exception {
        assertThat(new BridgeEffect().run(ShortRuns.of(0.5)))
                .hasSize(2)
                .allSatisfy(outcome -> assertThat(messages(outcome)).hasSize(2).doesNotContain(0L));
        assertThat(messages(new BridgeWaiting().run(ShortRuns.of(0.5)).getFirst()))
                .containsExactly(10L, 300L);
        assertThat(messages(new BridgeBacklog()
                        .run(new BenchPlan(1, 1, 2_000, 1).warmedAtMost(0))
                        .getFirst()))
                .containsExactly(2_000L);
    }

    private static List<Long> messages(ScenarioResult outcome) {
        return outcome.series().stream()
                .map(series -> series.rounds().getFirst().messages())
                .toList();
    }
}
