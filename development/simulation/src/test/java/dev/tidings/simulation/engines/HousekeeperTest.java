package dev.tidings.simulation.engines;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** All times are simulated. */
class HousekeeperTest {
    private final Stage stage = new Stage();
    private final SimulatedProcess process = new SimulatedProcess(stage.simulation(), "one", Duration.ZERO);
    private final Housekeeper housekeeper = new Housekeeper(process);
    private final List<String> calls = new ArrayList<>();

    @Test
    void a_job_that_hangs_holds_up_no_other_and_is_not_begun_again() {
        var wake = add("hanging", ofMinutes(9));
        add("quick", Duration.ZERO);
        during(ofSeconds(5), housekeeper::start);
        during(ofSeconds(20), wake);

        assertThat(calls).containsExactly("hanging 0", "quick 0", "quick 10", "quick 20");
    }

    @Test
    void a_job_that_is_woken_while_it_runs_comes_again() {
        var wake = add("slow", ofSeconds(2));
        during(ofSeconds(1), housekeeper::start);
        during(ofSeconds(5), wake);

        assertThat(calls).containsExactly("slow 0", "slow 2");
    }

    @Test
    void a_failing_job_pauses_longer_each_time() {
        housekeeper.add("failing", () -> {
            note("failed");
            throw new LinkageError("as this test wants it");
        });
        during(ofSeconds(10), housekeeper::start);

        assertThat(calls).containsExactly("failed 0", "failed 1", "failed 3", "failed 7");
    }

    @Test
    void a_close_ends_each_job_once_and_leaves_one_that_hangs() {
        add("hanging", ofMinutes(9));
        add("quick", Duration.ZERO);
        during(ofSeconds(5), housekeeper::start);
        calls.clear();

        during(ofMinutes(20), () -> {
            housekeeper.close();
            housekeeper.start();
            housekeeper.close();
            note("closed");
        });

        assertThat(calls).containsExactly("quick ended 5", "closed 6");
    }

    private Runnable add(String name, Duration takes) {
        return housekeeper.add(name, new Chore() {
            @Override
            public Duration run() throws InterruptedException {
                note(name);
                process.await(new CountDownLatch(1), takes);
                return ofSeconds(10);
            }

            @Override
            public void end() {
                note(name + " ended");
            }
        });
    }

    private void note(String call) {
        calls.add(call + " " + stage.now().toSeconds());
    }

    private void during(Duration time, Runnable call) {
        process.start("caller", call);
        stage.passes(time);
    }
}
