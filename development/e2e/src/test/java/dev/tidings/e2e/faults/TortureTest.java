package dev.tidings.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.torture.Run;
import dev.tidings.torture.TorturePlan;
import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.fault.PastFault;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.report.Report;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import dev.tidings.torture.world.WorldSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs of {@code ./tidings torture --rounds 1} on each transport. The load continues until each named fault has struck.
 * {@code -Dtidings.torture.seed=N} changes the order of the faults and their targets.
 */
@Tag("faults")
class TortureTest {

    private static final long SEED = Long.getLong("tidings.torture.seed", 20_261);

    @TempDir
    Path directory;

    @Test
    @Tag("rabbitmq")
    void each_transfer_takes_effect_once_on_rabbitmq() throws Exception {
        torture(Transport.RABBITMQ, 1, "kill-producer,kill-consumer,kill-leader,lost-commit,lost-ack,lost-confirm");
    }

    @Test
    @Tag("release-large")
    void each_transfer_takes_effect_once_on_kafka() throws Exception {
        torture(Transport.KAFKA, 1, "kill-consumer,kill-leader,lost-ack,lost-confirm,duplicate");
    }

    @Test
    @Tag("release-large")
    void each_transfer_takes_effect_once_on_queues_in_postgresql() throws Exception {
        torture(Transport.POSTGRES, 1, "kill-consumer,kill-queues,kill-database,lost-ack,lost-confirm,lost-delivery");
    }

    @Test
    @Tag("rabbitmq")
    @Tag("release-large")
    void this_holds_under_other_faults_on_rabbitmq() throws Exception {
        torture(Transport.RABBITMQ, 1, "kill-database,pause-producer,reset,unbind,failing-projection");
    }

    @ParameterizedTest
    @Tag("rabbitmq")
    @Tag("release-large")
    @CsvSource({
        "RABBITMQ, empty-broker",
        "RABBITMQ, stall-producers",
        "POSTGRES, 'empty-broker,stall-producers'",
        "KAFKA, stall-producers"
    })
    void a_plain_consumer_misses_nothing_and_keeps_the_newest_events(Transport transport, String kinds)
            throws Exception {
        torture(transport, 1, kinds);
    }

    @Test
    @Tag("release-large")
    void this_holds_on_three_nodes_of_kafka() throws Exception {
        torture(Transport.KAFKA, 3, "kill-controller,rebalance-consumer,lost-confirm,lost-ack,duplicate");
    }

    private void torture(Transport transport, int nodes, String kinds) throws Exception {
        var names = Faults.words(kinds);
        var faults = Faults.named(names).stream().<Fault>map(UntilStruck::new).toList();
        var settings = new WorldSettings(directory, nodes, 2, 2, Duration.ofSeconds(8), transport);
        var load = new TorturePlan.Load(200, 10, Duration.ofHours(1), SEED, new TorturePlan.Troubles(1, 0));
        var plan = new TorturePlan(load, faults, Duration.ofSeconds(1), Duration.ofMinutes(3), "", 1);
        try (var world = World.start(settings)) {
            var bank = new Bank("", transport == Transport.RABBITMQ); // the others have the default settings
            world.begin(bank);

            var findings = new Run(world, bank, plan, Progress.plain(System.out)).run();

            Report.of(findings).print(System.out);
            assertThat(findings.violations()).as("seed %d", SEED).isEmpty();
            assertThat(findings.evidence().effects()).isNotEmpty();
            assertThat(findings.sent().all()).isPositive();
            assertThat(findings.struck()).extracting(PastFault::kind).containsAll(names);
        }
    }

    /** Repeats a fault that has found no message, for example while the processes recover from the previous fault. */
    private record UntilStruck(Fault fault) implements Fault {

        @Override
        public String kind() {
            return fault.kind();
        }

        @Override
        public boolean fits(World world) {
            return fault.fits(world);
        }

        @Override
        public ActiveFault strike(World world, RandomGenerator random) throws Exception {
            var first = fault.strike(world, random);
            return first.hasStruck() ? first : await().until(() -> fault.strike(world, random), ActiveFault::hasStruck);
        }
    }
}
