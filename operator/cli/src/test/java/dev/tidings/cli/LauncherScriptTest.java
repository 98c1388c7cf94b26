package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code ./tidings}, called from another directory through links. */
@EnabledOnOs(
        value = {OS.LINUX, OS.MAC},
        disabledReason = "it is a script of bash")
@Tag("release-tools")
class LauncherScriptTest {

    private ScriptCheckout checkout;

    @BeforeEach
    void copyScripts(@TempDir Path directory) throws Exception {
        checkout = new ScriptCheckout(directory);
        checkout.maven("mkdir -p operator/cli/target/lib");
    }

    @Test
    void help_lists_the_verbs_of_all_releases() throws Exception {
        var verbs =
                "demo install test site simulate bench torture run doctor explain dlq retries saga subscriptions events"
                        + " contracts schema";

        var help = checkout.run(0);

        assertThat(verbs.split(" ", -1)).allSatisfy(verb -> assertThat(help).contains("\n  " + verb + " "));
        assertThat(help).contains("TIDINGS_BROKER_URI", "TIDINGS_JAVA_HOME", "TIDINGS_JAVA_OPTIONS", "NO_COLOR");
    }

    @ParameterizedTest
    @CsvSource({"dlq, help, replay", "test, help, --faults", "help, test, --faults", "install, -h, Javadoc"})
    void a_verb_has_its_own_help(String first, String second, String fact) throws Exception {
        assertThat(checkout.run(0, first, second)).contains("Usage:", fact);
    }

    @ParameterizedTest
    @CsvSource({"docter, doctor", "dql, dlq", "retry, retries", "tset, test", "bnech, bench", "sagas, saga"})
    @Tag("release-tools")
    void a_mistyped_verb_gets_a_suggestion(String verb, String meant) throws Exception {
        assertThat(checkout.run(2, verb)).contains("'" + verb + "'. Did you mean " + meant + "?");
    }

    @Test
    void an_unknown_verb_leads_to_the_help() throws Exception {
        assertThat(checkout.run(2, "xyzzy")).doesNotContain("Did you mean").contains("help");
    }

    @Test
    void relative_paths_mean_the_callers_directory() throws Exception {
        var contracts =
                checkout.caller.relativize(Checkout.file("shop/contracts/order").toRealPath());

        checkout.run(0, "contracts", "docs", contracts.toString(), "--to", "my pages");

        assertThat(checkout.caller.resolve("my pages")).isNotEmptyDirectory();
        assertThat(checkout.caller.resolve(".tidings")).doesNotExist();
    }

    @Test
    void the_demo_is_told_where_the_checkout_is() throws Exception {
        useJavaThatPrintsItsArguments();

        assertThat(checkout.run(0, "demo").lines()).contains("-Dtidings.checkout=" + checkout.root);
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "console"})
    void the_users_options_come_after_those_that_save_cpu(String verb) throws Exception {
        useJavaThatPrintsItsArguments();
        checkout.environment.put("TIDINGS_JAVA_OPTIONS", "-XX:+UseG1GC -XX:TieredStopAtLevel=4");

        assertThat(checkout.run(0, verb).lines())
                .containsSubsequence("-XX:TieredStopAtLevel=1", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=4")
                .doesNotContain("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "run", "simulate", "bench", "torture"})
    void a_program_gives_its_help_without_servers(String verb) throws Exception {
        useJavaThatPrintsItsArguments();

        assertThat(checkout.run(0, verb, "help")).endsWith("\n--help\n").doesNotContain("cli.Launcher");
    }

    @Test
    void it_builds_only_after_a_change() throws Exception {
        useJavaThatPrintsItsArguments();
        assertThat(checkout.run(0, "schema")).contains("building for the first time");
        assertThat(checkout.run(0, "schema")).doesNotContain("building");

        Files.setLastModifiedTime(
                checkout.root.resolve("operator/cli/src/Source.java"),
                FileTime.from(Instant.now().plusSeconds(60)));

        assertThat(checkout.run(0, "schema")).contains("sources changed");
    }

    @Test
    void a_failed_build_shows_its_cause_and_starts_nothing() throws Exception {
        checkout.maven("echo 'cannot find symbol'; exit 7");

        assertThat(checkout.run(1, "schema")).contains("cannot find symbol").endsWith("build.log\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"install", "test", "demo"})
    void a_missing_maven_is_named(String verb) throws Exception {
        Files.delete(checkout.machine.resolve("bin/mvn"));

        assertThat(checkout.run(1, verb)).contains("Maven (mvn) is not on the PATH");
    }

    @Test
    void a_missing_tool_is_not_a_wrong_call() throws Exception {
        checkout.environment.put("TIDINGS_JAVA_HOME", checkout.caller.toString());

        assertThat(checkout.run(1, "doctor")).contains("TIDINGS_JAVA_HOME=");
    }

    @Test
    void an_older_jdk_is_refused_with_the_needed_version() throws Exception {
        useJavaThatPrintsItsArguments();
        checkout.write("caller/jdk/release", "JAVA_VERSION=\"24.0.2\"\n");

        assertThat(checkout.run(1, "doctor")).contains("not a JDK of 25 or newer (it is 24)");
    }

    @Test
    void an_older_node_is_refused_with_the_needed_version() throws Exception {
        checkout.write("bin/node", "#!/bin/sh\necho v24.1.0");
        checkout.write("bin/npm", "");

        assertThat(checkout.run(1, "site")).contains("needs Node.js 26 or newer (found: 24)");
    }

    private void useJavaThatPrintsItsArguments() throws Exception {
        checkout.write("caller/jdk/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\"");
        checkout.write("caller/jdk/bin/javac", "");
        checkout.write("caller/jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
        checkout.environment.put("TIDINGS_JAVA_HOME", "jdk");
    }
}
