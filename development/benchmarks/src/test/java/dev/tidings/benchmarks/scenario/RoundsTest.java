package dev.tidings.benchmarks.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class RoundsTest {

    @Test
    void the_rounds_follow_two_quiet_turns() throws Exception {
        var series = threeRounds(60, busyIn(turn -> turn <= 4));

        assertThat(turnsOf(series.getFirst())).containsExactly(7L, 8L, 9L);
    }

    @Test
    void rounds_in_which_a_compiler_is_busy_again_are_replaced_for_all_competitors() throws Exception {
        var series = threeRounds(60, busyIn(turn -> turn >= 3 && turn <= 8), busyIn(turn -> false));

        assertThat(series)
                .hasSize(2)
                .allSatisfy(each -> assertThat(turnsOf(each)).containsExactly(8L, 9L, 10L));
    }

    @Test
    void no_more_turns_are_left_out_than_the_plan_allows() throws Exception {
        var series = threeRounds(5, busyIn(turn -> turn >= 3));

        assertThat(turnsOf(series.getFirst())).containsExactly(6L, 7L, 8L);
    }

    private static List<Series> threeRounds(int mostWarmUp, Competitor... competitors) throws Exception {
        return new Rounds(new Publish(), new BenchPlan(1, 3).warmedAtMost(mostWarmUp)).of(List.of(competitors));
    }

    /** Reports the number of each turn as its messages. */
    private static Competitor busyIn(IntPredicate isBusy) {
        var turns = new AtomicInteger();
        return new Competitor("competitor", "", () -> {
            int turn = turns.incrementAndGet();
            return new Measurement(turn, 100, 0, 0, 0, 0, 0, 0, 0, 0, 0, isBusy.test(turn) ? 50 : 0, 0, 0);
        });
    }

    private static List<Long> turnsOf(Series series) {
        return series.rounds().stream().map(Measurement::messages).toList();
    }
}
