package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The process of a long replay may be killed at any time. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class KilledReplayTest {

    private static final int MANY = 5_000;

    @Test
    void a_killed_replay_can_run_again(Parts parts, @TempDir Path directory) throws Exception {
        var rows = UnhandledRows.fresh(parts).dead(MANY, "user.created");

        // The replay would take more than a minute, so there is time to kill it in the middle.
        var replay = start(parts, directory, "dlq", "replay", "--all", "--rate", "50", "--schema", rows.schema());
        try {
            await().until(() -> rows.count("state = 'RETRY'") > MANY / 100);
        } finally {
            replay.destroyForcibly().onExit().join(); // SIGKILL
        }
        await().until(() -> rows.openTransactions() == 0);
        assertThat(rows.count("state = 'DEAD'")).isBetween(1L, MANY - 1L);
        var audited = "select sum(count) from " + rows.schema() + ".operator_audit where what = 'dlq replay'";
        assertThat(parts.count(audited)).isEqualTo(rows.count("state = 'RETRY'"));

        var again = rows.run("dlq", "replay", "--all", "--rate", "10000");

        assertThat(again.exitCode()).as(again.err()).isZero();
        assertThat(rows.count("state = 'RETRY' and replays = 1")).isEqualTo(MANY);
        assertThat(rows.count("true")).isEqualTo(MANY);
        assertThat(parts.count(audited)).isEqualTo(MANY);
    }

    private static Process start(Parts parts, Path directory, String... words) throws IOException {
        var command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Launcher.class.getName());
        command.command().addAll(List.of(words));
        command.environment().putAll(parts.atDatabase().environment());
        return command.redirectErrorStream(true)
                .redirectOutput(directory.resolve("replay.log").toFile())
                .start();
    }
}
