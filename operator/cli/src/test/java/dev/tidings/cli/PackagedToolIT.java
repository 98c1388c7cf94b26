package dev.tidings.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the archive and the executable jar as an operator does: from a shell, outside the checkout. */
@ExtendWith(Parts.Extension.class)
@Tag("release-tools")
class PackagedToolIT {

    private static final String VERSION = System.getProperty("tidings.version");

    private Path directory;

    @BeforeEach
    void unpack(@TempDir Path temporary) throws Exception {
        directory = Files.createDirectory(temporary.resolve("with a space"));
        var built = "target/dist/tidings-cli-" + VERSION;
        Files.copy(Path.of(built + "-all.jar"), directory.resolve("all.jar"));
        Files.copy(Path.of(built + "-bin.tar.gz"), directory.resolve("bin.tar.gz"));
        assertThat(shell("tar -xzf bin.tar.gz && mv tidings-" + VERSION + " tool"))
                .isEqualTo(new Ended(0, ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tool/bin/tidings",
                "ln -s tool/bin/tidings link && ./link",
                "java -jar all.jar",
                "cd tool && java -cp 'tidings-cli.jar:lib/*' dev.tidings.cli.Launcher"
            })
    void the_tool_starts_and_knows_its_version(String tool) throws Exception {
        assertThat(shell(tool + " --version")).isEqualTo(new Ended(0, "tidings " + VERSION));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tool/bin/tidings", "java -jar all.jar"})
    void the_tool_reaches_broker_and_database_and_prints_only_its_answer(String tool, Parts parts) throws Exception {
        var rows = UnhandledRows.fresh(parts).dead(1, "user.created");

        var ended = shell(
                tool + " doctor --json --schema " + rows.schema(),
                parts.operator().environment());

        assertThat(ended.output()).startsWith("{").endsWith("}").contains("dead letter");
        assertThat(ended.code()).as(ended.output()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tool/bin/tidings", "java -jar all.jar"})
    void the_console_finds_its_templates_and_its_script(String tool, Parts parts) throws Exception {
        var console = start(
                "exec " + tool + " console --link --port 0", parts.atDatabase().environment());
        try (var http = HttpClient.newHttpClient()) {
            var link = console.inputReader(UTF_8)
                    .lines()
                    .filter(line -> line.contains("login?key="))
                    .findFirst();
            var root = URI.create(link.orElseThrow().replaceFirst(".*http:", "http:"))
                    .resolve("./");

            assertThat(text(http, root)).contains("Log in with a link");
            assertThat(text(http, root.resolve("assets/console.js"))).contains("var htmx");
        } finally {
            console.destroy();
            console.waitFor();
        }
    }

    private static String text(HttpClient http, URI address) throws Exception {
        return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString())
                .body();
    }

    @Test
    void the_shell_completes_a_verb() throws Exception {
        var ended = shell("""
                source tool/completion/tidings.bash
                COMP_LINE='tidings dlq rep' COMP_WORDS=(tidings dlq rep) COMP_CWORD=2
                _complete_tidings
                echo "${COMPREPLY[@]}"
                """);

        assertThat(ended.output()).isEqualTo("replay");
    }

    @Test
    @EnabledOnOs(OS.LINUX) // elsewhere, Java does not read arguments by the locale
    void without_a_locale_an_argument_arrives_whole_or_is_refused() throws Exception {
        var word = " \"$(printf 'Zo\\303\\253')\"";

        assertThat(shell("tool/bin/tidings" + word).output()).contains("'Zoë'");
        assertThat(shell("java -jar all.jar" + word).output()).contains("Set LC_ALL=C.UTF-8");
    }

    @Test
    void an_argument_that_begins_with_an_at_sign_is_no_file() throws Exception {
        assertThat(shell("echo --version > ada; tool/bin/tidings @ada").output())
                .contains("'@ada'");
    }

    @Test
    void a_missing_java_is_explained() throws Exception {
        var ended = shell("JAVA_HOME=nowhere tool/bin/tidings --version");

        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains("nowhere/bin/java was not found", "Java 25 or newer");
    }

    private Ended shell(String script) throws Exception {
        return shell(script, Map.of());
    }

    private Ended shell(String script, Map<String, String> variables) throws Exception {
        var process = start(script, variables);
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ended(process.waitFor(), output.strip());
    }

    private Process start(String script, Map<String, String> variables) throws Exception {
        var builder = new ProcessBuilder("bash", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.environment().put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
        return builder.start();
    }

    private record Ended(int code, String output) {}
}
