package dev.tidings.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.testkit.internal.simulation.Wiring;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
class FailoverSimulationTest {

    /** Schedules differ between JVMs, so a test cannot name the seed that finds a defect. */
    private static final int PATIENCE = 2_000;

    @Test
    void commits_after_a_failover_take_effect_once_and_in_order() {
        assertThat(Simulate.run(1, 20, Failovers.SOME, soFar -> {}).violations())
                .isEmpty();
    }

    @Test
    void a_seed_determines_the_failovers() {
        assertThat(delivery(6, Wiring.SOUND)).isEqualTo(delivery(6, Wiring.SOUND));
        assertThat(events(19, Wiring.SOUND)).isEqualTo(events(19, Wiring.SOUND));
    }

    @Test
    void a_relay_that_keeps_its_positions_on_another_server_is_found() {
        var blind = unchecked("OutboxRecords.claim");

        assertThat(first("never handled", seed -> delivery(seed, blind))).isPresent();
    }

    @Test
    void a_projection_that_keeps_its_position_on_another_server_is_found() {
        var blind = unchecked("ProjectionLog.");

        assertThat(first("applied", seed -> events(seed, blind))).isPresent();
    }

    private static ScheduleResult delivery(long seed, Wiring wiring) {
        return new DeliverySchedule(seed, wiring, Failovers.SOME).run();
    }

    private static ScheduleResult events(long seed, Wiring wiring) {
        return new EventSchedule(seed, wiring, Failovers.SOME).run();
    }

    /** Returns a wiring in which these calls do not notice another server. */
    private static Wiring unchecked(String calls) {
        return new Wiring() {
            @Override
            public boolean checksServer(String call) {
                return !call.startsWith(calls);
            }
        };
    }

    private static Optional<String> first(String violation, LongFunction<ScheduleResult> schedule) {
        return LongStream.rangeClosed(1, PATIENCE)
                .mapToObj(schedule)
                .flatMap(result -> result.violation().stream())
                .filter(each -> each.contains(violation))
                .findFirst();
    }
}
