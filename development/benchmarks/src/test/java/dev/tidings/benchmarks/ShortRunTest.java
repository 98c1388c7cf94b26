package dev.tidings.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Both;
import dev.tidings.benchmarks.scenario.Waiting;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that the benchmarks work. Such a short run gives no useful numbers. */
@Tag("rabbitmq")
@ExtendWith(ShortRuns.class)
@Tag("release-tools")
class ShortRunTest {

    @Test
    void every_contender_passes_messages_between_two_processes() throws Exception {
        var outcomes = new Both().run(ShortRuns.of(0.5));

        assertThat(outcomes).singleElement().satisfies(outcome -> {
            assertThat(outcome.baseline()).isEqualTo("PerfTest");
            assertThat(outcome.series())
                    .extracting(Series::contender)
                    .containsExactly("Tidings", "amqp-client", "Spring AMQP", "Spring AMQP, no JSON", "PerfTest");
            for (var series : outcome.series())
                assertThat(series.rounds())
                        .singleElement()
                        .satisfies(round -> assertThat(round.messages()).isPositive());
        });
    }

    @Test
    void ten_thousand_handlers_wait_at_the_same_time() throws Exception {
        var outcomes = new Waiting().run(new BenchPlan(1, 1));

        var rounds = outcomes.getFirst().series().getFirst().rounds();
        assertThat(rounds).extracting(Measurement::messages).isEqualTo(List.of(10_000L));
    }
}
