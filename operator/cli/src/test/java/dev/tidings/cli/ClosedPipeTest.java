package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The reader of the output stops early, as in {@code tidings dlq export | head -1}. This must not look like a full
 * disk.
 */
@ExtendWith(Parts.Extension.class)
@EnabledOnOs(
        value = {OS.LINUX, OS.MAC},
        disabledReason = "there is no head")
@Tag("release-large")
class ClosedPipeTest {

    @ParameterizedTest
    @ValueSource(strings = {"dlq export", "dlq list --limit 10000", "schema"})
    void a_closed_pipe_changes_only_the_exit_code(String call, Parts parts, @TempDir Path directory) throws Exception {
        var rows = UnhandledRows.fresh(parts).dead(2_000, "user.created");
        var told = directory.resolve("err");
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        // The reader closes its end before the tool starts, because a pipe buffers much.
        var process = new ProcessBuilder(
                "bash",
                "-c",
                "{ read -r _ <\"$1\"; \"$2\" -XX:TieredStopAtLevel=1 -cp \"$3\" " + Launcher.class.getName() + " "
                        + call + " --schema " + rows.schema()
                        + " 2>\"$4\"; echo $? >\"$5\"; } | { exec <&-; echo closed >\"$1\"; }",
                "bash",
                directory.resolve("gate").toString(),
                java,
                System.getProperty("java.class.path"),
                told.toString(),
                directory.resolve("code").toString());
        process.environment().putAll(parts.atDatabase().environment());
        assertThat(new ProcessBuilder("mkfifo", directory.resolve("gate").toString())
                        .start()
                        .waitFor())
                .isZero();
        assertThat(process.inheritIO().start().waitFor()).isZero();

        assertThat(Files.readString(directory.resolve("code")).strip()).isEqualTo("141");
        assertThat(Files.readString(told)).isEmpty();
    }
}
