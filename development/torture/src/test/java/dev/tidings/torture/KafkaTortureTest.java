package dev.tidings.torture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.fault.PastFault;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.report.Report;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import dev.tidings.torture.world.WorldSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short {@code ./tidings torture --transport kafka} on three nodes. */
@Tag("release-tools")
class KafkaTortureTest {

    private static final List<String> FAULTS =
            List.of("kill-controller", "rebalance-consumer", "lost-confirm", "lost-ack", "duplicate");

    @Test
    void every_acknowledged_transfer_takes_effect_exactly_once(@TempDir Path directory) throws Exception {
        var settings = new WorldSettings(directory, 3, 1, 2, Duration.ofSeconds(35), "", Transport.KAFKA);
        var load = new TorturePlan.Load(100, 5, Duration.ofHours(1), 72, new TorturePlan.Troubles(1, 0));
        var plan = new TorturePlan(load, Faults.named(FAULTS), Duration.ofSeconds(2), Duration.ofMinutes(3), "", 1);
        try (var world = World.start(settings)) {
            world.begin(new Bank(""));

            var findings = new Run(world, plan, Progress.plain(System.out)).run();

            Report.of(findings).print(System.out);
            assertThat(findings.violations()).isEmpty();
            assertThat(findings.evidence().effects()).isNotEmpty();
            assertThat(findings.struck()).extracting(PastFault::kind).containsAll(FAULTS);
        }
    }
}
