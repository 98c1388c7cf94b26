package dev.tidings.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Consume;
import dev.tidings.benchmarks.scenario.Publish;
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
    void every_contender_publishes_and_consumes() throws Exception {
        var outcomes = List.of(
                new Publish().run(ShortRuns.of(0.5)).getFirst(),
                new Consume().run(ShortRuns.of(0.5)).getFirst());

        assertThat(outcomes).allSatisfy(outcome -> {
            assertThat(outcome.baseline()).isEqualTo("amqp-client");
            assertThat(outcome.series())
                    .extracting(Series::contender)
                    .containsExactly("Tidings", "amqp-client", "Spring AMQP");
            for (var series : outcome.series())
                assertThat(series.rounds())
                        .singleElement()
                        .satisfies(round -> assertThat(round.messages()).isPositive());
        });
    }
}
