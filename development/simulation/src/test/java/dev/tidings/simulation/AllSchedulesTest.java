package dev.tidings.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs of {@code ./tidings simulate}. */
@Tag("faults")
class AllSchedulesTest {

    private static final int SCHEDULES = Integer.getInteger("tidings.simulation.schedules", 20_000);

    private static final int FIRST = SCHEDULES / 40;

    @Test
    void each_event_takes_effect_once_despite_mishaps() {
        simulate(1, FIRST);
    }

    @Test
    @Timeout(1_800)
    @Tag("release-large")
    void each_event_takes_effect_once_in_the_other_schedules_too() {
        simulate(FIRST + 1, SCHEDULES - FIRST);
    }

    private static void simulate(int firstSeed, int schedules) {
        var summary = Simulate.run(firstSeed, schedules);

        System.out.println(summary);
        assertThat(summary.violations()).isEmpty();
        assertThat(summary.schedules()).isEqualTo(schedules);
        assertThat(summary.medianSteps()).isGreaterThan(30);
        assertThat(summary.medianCrashes()).isPositive();
        assertThat(summary.percentDirect()).isGreaterThan(10);
    }
}
