package dev.tidings.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import dev.tidings.simulation.SimulateCommand;
import dev.tidings.torture.TortureCommand;
import dev.tidings.torture.fault.Faults;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks the main classes that the script {@code tidings} starts. Never remove a flag from these tests. */
class LauncherTest {

    private static final Pattern START =
            Pattern.compile("(?s)\\bstart ([a-z0-9-]+) .*?(dev\\.tidings\\.[a-z.]*[A-Z]\\w*)");

    @Test
    void each_main_class_is_in_the_named_module() throws IOException {
        var started = START.matcher(Files.readString(Checkout.file("tidings")))
                .results()
                .toList();

        assertThat(started).hasSize(6).allSatisfy(start -> {
            var file = start.group(2).replace('.', '/') + ".java";
            assertThat(Checkout.module(start.group(1)).resolve("src/main/java/" + file))
                    .exists();
        });
    }

    @Test
    void simulate_keeps_the_flags_of_all_releases() {
        assertThat(new CommandLine(new SimulateCommand()).getCommandSpec().optionsMap())
                .containsKeys("--schedules", "--seed", "--help", "-h");
    }

    @Test
    void torture_keeps_the_flags_and_faults_of_all_releases() {
        var flags = """
            --messages --orders --rate --faults --fault-every --longest-pause --seed --nodes --producers --consumers
            --minutes --deadly --json --directory --seeded-bugs --bugs --help -h --version -V""".split("\\s", -1);
        var faults = """
            kill-producer kill-consumer kill-leader kill-follower kill-all-brokers kill-database pause-producer
            pause-consumer pause-broker pause-database stop-producer stop-consumer reset freeze-answers freeze-requests
            cut-frozen latency lost-confirm lost-ack lost-commit disk-alarm memory-alarm full-queue unbind move-leader
            duplicate revoke-right hold-dump""".split("\\s", -1);

        assertThat(new CommandLine(new TortureCommand()).getCommandSpec().optionsMap())
                .containsKeys(flags);
        assertThat(Faults.named(List.of(faults))).hasSameSizeAs(faults);
    }

    @ParameterizedTest
    @CsvSource({
        "--faults=flood, unknown fault 'flood'",
        "--bugs=moth, unknown defect 'moth'",
        "--nodes=2, must be 1 or 3"
    })
    void torture_refuses_a_wrong_value_before_it_starts(String option, String error, @TempDir Path results) {
        var err = new StringWriter();
        var torture = new CommandLine(new TortureCommand()).setErr(new PrintWriter(err, true));

        assertThat(torture.execute(option, "--directory=" + results)).isEqualTo(2);
        assertThat(err.toString()).contains(error);
        assertThat(results).isEmptyDirectory();
    }
}
