package dev.tidings.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.Run;
import dev.tidings.torture.TorturePlan;
import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.report.Report;
import dev.tidings.torture.world.World;
import dev.tidings.torture.world.WorldSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short {@code ./tidings torture} for every build: one node, 2,000 transfers, and faults for at most two minutes.
 * {@code -Dtidings.torture.seed=N} changes the faults and their targets.
 */
@Tag("rabbitmq")
@Tag("faults")
class TortureTest {

    private static final long SEED = Long.getLong("tidings.torture.seed", 20_261);
    private static final List<Fault> FAULTS = Faults.named(List.of(
            "kill-producer",
            "kill-consumer",
            "kill-leader",
            "kill-database",
            "pause-producer",
            "reset",
            "lost-commit",
            "lost-ack",
            "lost-confirm",
            "unbind",
            "failing-projection"));

    @TempDir
    Path directory;

    @Test
    void every_acknowledged_transfer_takes_effect_exactly_once() throws Exception {
        var settings = new WorldSettings(directory, 1, 2, 2, Duration.ofSeconds(8));
        var load = new TorturePlan.Load(2_000, 40, Duration.ofSeconds(60), SEED, new TorturePlan.Troubles(1, 0));
        var plan = new TorturePlan(load, FAULTS, Duration.ofSeconds(2), Duration.ofMinutes(3), "");
        try (var world = World.start(settings)) {
            world.begin(new Bank(""));
            var findings = new Run(world, plan, Progress.plain(System.out)).run();
            Report.of(findings).print(System.out);
            assertThat(findings.violations()).as("seed %d", SEED).isEmpty();
            assertThat(findings.struck()).isNotEmpty(); // the number depends on the machine
        }
    }
}
