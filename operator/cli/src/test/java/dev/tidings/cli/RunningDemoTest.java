package dev.tidings.cli;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.access.RunningDemo;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool beside the demo of its checkout. The test holds the demo's file, as the demo does. */
@ExtendWith(Parts.Extension.class)
@EnabledOnOs(
        value = {OS.LINUX, OS.MAC},
        disabledReason = "the launcher is a script of bash")
@Tag("release-tools")
class RunningDemoTest {

    /** Addresses that the tool refuses before it connects. */
    private static final Map<String, String> NOWHERE =
            Map.of("TIDINGS_BROKER_URI", "no broker", "TIDINGS_DATABASE_URL", "no database");

    @Test
    void the_script_finds_the_demo_while_it_runs(Parts parts, @TempDir Path directory) throws Exception {
        var checkout = new ScriptCheckout(directory);
        checkout.maven("mkdir -p operator/cli/target/lib");
        var rows = UnhandledRows.fresh(parts).dead("a", "user.created", "java.io.IOException", "{}");
        var file = announce(checkout.root, parts.atDatabase().environment());

        try (var demo = FileChannel.open(file, WRITE)) {
            assertThat(demo.lock().isValid()).isTrue();
            assertThat(checkout.run(0, "dlq", "list", "--schema", rows.schema()))
                    .containsOnlyOnce("Using the database of the running demo.\n")
                    .contains("IOException: no room");
        }

        assertThat(checkout.run(2, "dlq", "list"))
                .contains("This needs a database")
                .doesNotContain("running demo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BROKER_URI", "DATABASE_URL", "DATABASE_USER", "DATABASE_PASSWORD", "DATABASE_URL_2"})
    void one_variable_of_the_operator_rules_out_all_of_the_demo(String name, @TempDir Path checkout) throws Exception {
        try (var demo = FileChannel.open(announce(checkout, NOWHERE), WRITE)) {
            assertThat(demo.lock().isValid()).isTrue();
            var own = Map.of("TIDINGS_" + name, "mine");
            var empty = Map.of("TIDINGS_" + name, "");

            assertThat(RunningDemo.find(checkout.toString(), own).addTo(own)).isEqualTo(own);
            assertThat(RunningDemo.find(checkout.toString(), empty).addTo(empty))
                    .containsAllEntriesOf(NOWHERE);
        }
    }

    @ParameterizedTest
    @CsvSource({"doctor, true", "saga list, true", "schema, false", "dlq list --help, false", "--version, false"})
    void only_a_verb_that_uses_a_server_names_the_demo(String call, boolean names, @TempDir Path checkout)
            throws Exception {
        try (var lock = FileChannel.open(announce(checkout, NOWHERE), WRITE)) {
            assertThat(lock.lock().isValid()).isTrue();
            var demo = RunningDemo.find(checkout.toString(), Map.of());
            var err = new StringWriter();

            demo.announceIn(Launcher.commandLine(demo.addTo(Map.of())))
                    .setOut(new PrintWriter(new StringWriter()))
                    .setErr(new PrintWriter(err))
                    .execute(call.split(" "));

            assertThat(err.toString().startsWith("Using the database and the broker of the running demo."))
                    .isEqualTo(names);
        }
    }

    private static Path announce(Path checkout, Map<String, String> variables) throws IOException {
        var properties = new Properties();
        properties.putAll(variables);
        var file = Files.createDirectories(checkout.resolve(".tidings")).resolve("running-demo");
        try (var writer = Files.newBufferedWriter(file)) {
            properties.store(writer, null);
        }
        return file;
    }
}
