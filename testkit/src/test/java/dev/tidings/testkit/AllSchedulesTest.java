package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.testkit.internal.simulation.Simulate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A run of {@code ./tidings simulate} for every build. It keeps one JVM busy while another runs the other tests. */
@Tag("faults")
class AllSchedulesTest {

    private static final int SCHEDULES = Integer.getInteger("tidings.simulation.schedules", 20_000);

    @Test
    @Timeout(1_800)
    void each_event_takes_effect_once_despite_mishaps() {
        var summary = Simulate.run(1, SCHEDULES);

        System.out.println(summary);
        assertThat(summary.violations()).isEmpty();
        assertThat(summary.schedules()).isEqualTo(SCHEDULES);
        assertThat(summary.medianSteps()).isGreaterThan(30);
        assertThat(summary.medianCrashes()).isPositive();
    }
}
