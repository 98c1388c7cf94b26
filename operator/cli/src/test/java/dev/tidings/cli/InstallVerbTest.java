package dev.tidings.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./tidings install} and the tool, in a home of its own. {@link PackagedToolIT} tests the real archive. */
@EnabledOnOs(
        value = {OS.LINUX, OS.MAC},
        disabledReason = "it is a script of bash")
@Tag("release-tools")
class InstallVerbTest {

    private static final String BUILD = """
        [ "$1" != -v ] || exit 0
        cd operator/cli/target && mkdir -p dist && cp tidings-cli-1.jar tidings-1/tidings-cli.jar
        tar -czf dist/tidings-cli-1-bin.tar.gz tidings-1""";

    private ScriptCheckout checkout;
    private Path command;

    @BeforeEach
    void copyScripts(@TempDir Path directory) throws IOException {
        checkout = new ScriptCheckout(directory);
        checkout.write(
                "checkout/operator/cli/target/tidings-1/bin/tidings",
                Files.readString(Checkout.file("operator/cli/src/dist/tidings")));
        checkout.maven(BUILD);
        command = checkout.machine.resolve(".local/bin/tidings");
    }

    @Test
    void the_tool_runs_without_the_clone_and_without_a_java_on_the_path() throws Exception {
        assertThat(checkout.run(0, "install")).contains("The tool is " + command);
        assertThat(checkout.mavenArguments()).anyMatch(each -> each.endsWith(",operator/cli"));

        Files.move(checkout.root, checkout.machine.resolve("gone"));

        assertThat(helpOf(command)).contains("doctor").doesNotContain("./tidings", "torture");
    }

    @Test
    void it_says_whether_the_path_leads_to_the_tool() throws Exception {
        var bin = checkout.machine.resolve("bin");
        var remedy = "export PATH='" + command.getParent() + "':\"$PATH\"";
        assertThat(checkout.run(0, "install")).contains("leads to " + bin.resolve("tidings") + " instead", remedy);

        checkout.environment.put("PATH", command.getParent() + ":" + bin);
        assertThat(checkout.run(0, "install")).contains("It is on your PATH").doesNotContain("export PATH");

        var withoutLauncher = Files.move(bin, checkout.machine.resolve("programs"));
        Files.move(
                withoutLauncher.resolve("tidings"), Files.createDirectory(bin).resolve("tidings"));
        checkout.environment.put("PATH", withoutLauncher.toString());
        assertThat(checkout.run(0, "install")).contains("It is not on your PATH", remedy);
    }

    @Test
    void a_second_installation_leaves_no_jar_of_the_first() throws Exception {
        checkout.run(0, "install");
        checkout.write(".local/share/tidings/lib/former.jar", "");

        checkout.run(0, "install");

        assertThat(checkout.machine.resolve(".local/share/tidings/lib/former.jar"))
                .doesNotExist();
        assertThat(helpOf(command)).contains("doctor");
    }

    @Test
    void a_broken_archive_leaves_the_former_tool() throws Exception {
        checkout.run(0, "install");
        checkout.maven("");
        checkout.write("checkout/operator/cli/target/dist/tidings-cli-1-bin.tar.gz", "broken");

        assertThat(checkout.run(0, "install")).contains("NOT installed");

        assertThat(checkout.machine.resolve(".local/share").toFile().list()).containsExactly("tidings");
        assertThat(helpOf(command)).contains("doctor");
    }

    @ParameterizedTest
    @ValueSource(strings = {".local/bin/tidings", ".local/share/tidings", ".local/share/tidings/notes", ".local"})
    void a_foreign_file_stays_and_the_library_is_installed(String name) throws Exception {
        checkout.write(name, "mine");

        assertThat(checkout.run(0, "install")).contains("installed after", "NOT installed", "TIDINGS_TOOL_PREFIX");

        assertThat(checkout.machine.resolve(name)).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkout/tidings", "nowhere"})
    void a_link_of_the_user_stays(String name) throws Exception {
        var target = checkout.machine.resolve(name);
        Files.createDirectories(command.getParent());
        Files.createSymbolicLink(command, target);

        assertThat(checkout.run(0, "install")).contains("NOT installed, because " + command);

        assertThat(Files.readSymbolicLink(command)).isEqualTo(target);
    }

    @Test
    void a_variable_chooses_another_place() throws Exception {
        checkout.environment.put("TIDINGS_TOOL_PREFIX", "Ada's $tools");

        checkout.run(0, "install");

        assertThat(helpOf(checkout.caller.resolve("Ada's $tools/bin/tidings"))).contains("doctor");
        assertThat(checkout.machine.resolve(".local")).doesNotExist();
    }

    private String helpOf(Path tool) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(tool.toString(), "--help").redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", checkout.machine.resolve("bin").toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("exit code after: %s", output).isZero();
        return output;
    }
}
