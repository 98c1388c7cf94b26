package dev.tidings.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.testkit.internal.simulation.PortCalls;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SimulationTest {

    /**
     * The rarest bug shows in one of 2,000 schedules. Schedules differ between JVMs, because each JVM orders immutable
     * sets and maps differently.
     */
    private static final int PATIENCE = 50_000;

    @Test
    void a_seed_determines_the_schedule() {
        for (long seed = 1; seed <= 20; seed++)
            assertThat(new DeliverySchedule(seed).run()).isEqualTo(new DeliverySchedule(seed).run());
    }

    /** Without faults and with quick confirms, only the pressure sends messages the relay's way. */
    @Test
    void a_rush_moves_messages_to_the_relay_and_back() {
        var sends = new SendPlan(true, true, 1, false, false, 0, 0, false).rushed();
        var results = LongStream.range(10, 15)
                .mapToObj(seed -> new DeliverySchedule(seed, Wiring.SOUND, Failovers.NONE, sends).run())
                .toList();

        assertThat(results).allSatisfy(each -> assertThat(each.violation()).isEmpty());
        assertThat(results)
                .anySatisfy(each -> assertThat(each.traffic().percentDirect()).isBetween(50.0, 80.0));
    }

    @Test
    void a_thread_that_never_waits_fails_the_simulation() {
        var simulation = new Simulation(1);
        var process = new SimulatedProcess(simulation, "a0", Duration.ZERO);
        var port = PortCalls.of(Runnable.class, () -> {}, process, new Chances(0, 0, 0));
        process.start("loop", () -> {
            for (int i = 0; i < 1_000_000; i++) port.run();
        });

        assertThatThrownBy(() -> simulation.run(() -> false, 100, Duration.ofSeconds(1)))
                .hasRootCauseMessage("a0 never waits; its last call is Runnable.run");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release-planted")
    void a_planted_bug_is_found(PlantedBug bug) {
        var found = LongStream.range(0, PATIENCE)
                .mapToObj(seed -> byRelays(seed, bug))
                .filter(result -> result.violation().isPresent())
                .findFirst();

        found.ifPresent(result -> System.out.println(
                bug + ": schedule " + result.seed() + ": " + result.violation().get()));
        assertThat(found).as("%s within %d schedules", bug, PATIENCE).isPresent();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release-planted")
    void a_planted_bug_of_the_sender_is_found(PlantedSenderBug bug) {
        var found = LongStream.range(0, PATIENCE)
                .mapToObj(seed -> new DeliverySchedule(seed, bug, bug.failovers()).run())
                .filter(result -> result.violation()
                        .filter(what -> what.contains(bug.symptom()))
                        .isPresent())
                .findFirst();

        found.ifPresent(result -> System.out.println(bug + ": " + result));
        assertThat(found).as("%s within %d schedules", bug, PATIENCE).isPresent();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release-planted")
    void a_planted_bug_of_the_order_is_found(PlantedOrderBug bug) {
        var found = LongStream.range(0, PATIENCE)
                .mapToObj(seed -> new DeliverySchedule(seed, bug).run())
                .filter(result -> result.violation()
                        .filter(what -> what.contains(bug.symptom()))
                        .isPresent())
                .findFirst();

        found.ifPresent(result -> System.out.println(bug + ": " + result));
        assertThat(found).as("%s within %d schedules", bug, PATIENCE).isPresent();
    }

    private static ScheduleResult byRelays(long seed, Wiring wiring) {
        return new DeliverySchedule(seed, wiring, Failovers.NONE, SendPlan.RELAY_ONLY).run();
    }
}
