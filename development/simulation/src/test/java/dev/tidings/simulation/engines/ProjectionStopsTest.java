package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.simulation.engines.Stage.Instance;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A normal stop does not count against the event that it interrupts (H47). */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
@Tag("faults")
class ProjectionStopsTest extends TwoProjections {

    private static final int RESTARTS = 8;

    ProjectionStopsTest(long seed) {
        super(seed);
    }

    private void restart(Instance which) {
        which.close();
        stage.until(() -> !which.isAlive());
    }

    @Test
    void stops_that_interrupt_a_retry_do_not_use_it_up() {
        parkByFailures("a-slow");
        retry("a-slow", TwoProjections::beSlow);

        for (int i = 0; i < RESTARTS; i++) {
            untilNextAttempt();
            restart(instance);
        }

        assertSlowEventIsHandled();
    }

    private void restartDuringOutage(Instance... instances) {
        stage.silence("ProjectionLog.hold");
        stage.silence("ProjectionLog.endAttempt");
        for (int i = 0; i < RESTARTS; i++) {
            stage.passes(A_WHILE);
            restart(instances[i % instances.length]);
        }
        stage.heal();
    }

    @Test
    void stops_during_an_outage_are_no_deaths() {
        killAtSlowEvent(1);

        restartDuringOutage(instance);

        assertSlowEventIsHandled();
    }

    @Test
    void a_rolling_restart_during_an_outage_is_no_death() {
        killAtSlowEvent(1);

        restartDuringOutage(instance, start("other"));

        assertSlowEventIsHandled();
    }

    @Test
    void stops_that_interrupt_a_slow_event_are_no_deaths() {
        killAtSlowEvent(1);

        for (int i = 0; i < RESTARTS; i++) {
            untilNextAttempt();
            restart(instance);
        }

        assertSlowEventIsHandled();
    }

    /** As {@code System.exit} does: shutdown hooks close Tidings, and the call never returns. */
    @Test
    void an_event_whose_handler_exits_is_parked() {
        handlings.put("a-exit", self -> {
            self.close();
            new Semaphore(0).acquireUninterruptibly();
        });

        append("a-exit", "a-after");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("a-exit");
        assertThat(opened()).containsExactly("a-after");
    }
}
