package dev.tidings.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.simulation.WaitPlan.Move;
import dev.tidings.simulation.WaitPlan.Pace;
import dev.tidings.simulation.WaitPlan.Shape;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All 720 orders of start, event, duplicate, timeout, cancellation and crash. {@link WaitLedger} has the rules. */
@Tag("faults")
class SagaWaitOrdersTest {

    private static final long SEED = Long.getLong("tidings.simulation.seed", 1);
    private static final List<List<Move>> ORDERS =
            orders(List.of(Move.values())).toList();

    @ParameterizedTest
    @EnumSource
    void each_order_has_one_outcome_and_each_compensation_runs_once(Pace pace) {
        check(pace, 0);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release-large")
    void each_order_has_one_outcome_in_the_other_definitions_too(Pace pace) {
        for (int shift = 1; shift < Shape.values().length; shift++) check(pace, shift);
    }

    @Test
    void a_seed_determines_the_schedule() {
        for (long seed = 1; seed <= 5; seed++)
            assertThat(new WaitSchedule(seed, Wiring.SOUND).run())
                    .isEqualTo(new WaitSchedule(seed, Wiring.SOUND).run());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release-planted")
    void a_planted_bug_is_found(PlantedWaitBug bug) {
        var found = LongStream.range(0, 1_000)
                .mapToObj(seed -> new WaitSchedule(seed, bug).run())
                .filter(result -> result.violation().isPresent())
                .findFirst();

        found.ifPresent(result -> System.out.println(bug + ": " + result));
        assertThat(found).isPresent();
    }

    /** Orders with the crash at the same place share schedules. Each shift gives each order another definition. */
    private static void check(Pace pace, int shift) {
        assertThat(ORDERS).hasSize(720);
        var random = new SplittableRandom(SEED);
        var orders = new ArrayList<>(ORDERS);
        Collections.shuffle(orders, random);
        orders.sort(Comparator.comparingInt(order -> order.indexOf(Move.CRASH)));
        int size = pace == Pace.SPACED ? 60 : 12;
        for (int lot = 0; lot < orders.size() / size; lot++) {
            var shape = List.of(Shape.values()).get((lot + shift) % Shape.values().length);
            check(random.nextLong() + shift, shape, pace, orders.subList(lot * size, (lot + 1) * size));
        }
    }

    private static void check(long seed, Shape shape, Pace pace, List<List<Move>> orders) {
        var plan = WaitPlan.of(shape, pace, orders, 0, new SplittableRandom(~seed));

        assertThat(new WaitSchedule(seed, Wiring.SOUND, plan).run().violation())
                .as("-Dtidings.simulation.seed=%d, crash after %s", SEED, plan.crash())
                .isEmpty();
    }

    private static Stream<List<Move>> orders(List<Move> moves) {
        if (moves.isEmpty()) return Stream.of(List.of());
        return moves.stream()
                .flatMap(first -> orders(
                                moves.stream().filter(move -> move != first).toList())
                        .map(rest ->
                                Stream.concat(Stream.of(first), rest.stream()).toList()));
    }
}
