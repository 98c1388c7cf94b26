package dev.tidings.testkit.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Simulated waits and deaths behave like real ones. */
@Tag("release-tools")
class SimulatedProcessTest {

    private final Simulation world = new Simulation(1);
    private final SimulatedProcess process = new SimulatedProcess(world, "process", Duration.ZERO);
    private final List<String> order = new ArrayList<>();

    @Test
    void a_fair_semaphore_respects_waiting_threads() {
        var places = new Semaphore(1, true);
        takes("all", places, 2);
        takes("one", places, 1);
        assertThat(order).isEmpty();

        places.release();
        runUntilAllWait();

        assertThat(order).containsExactly("all", "one");
    }

    /** Two of ten million schedules never ended, because an interrupted thread does not park. */
    @Test
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void an_interrupted_thread_dies_with_its_process() {
        process.start("interrupted", () -> {
            Thread.currentThread().interrupt();
            process.die();
        });

        runUntilAllWait();

        assertThat(process.isAlive()).isFalse();
    }

    private void takes(String name, Semaphore places, int count) {
        process.start(name, () -> {
            try {
                assertThat(process.tryAcquire(places, count, Duration.ofSeconds(5)))
                        .isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            order.add(name);
            places.release(count);
        });
        runUntilAllWait();
    }

    private void runUntilAllWait() {
        assertThat(world.run(() -> true, 1_000, Duration.ZERO)).isTrue();
    }
}
