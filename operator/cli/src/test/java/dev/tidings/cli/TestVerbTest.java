package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.fixtures.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./tidings test}: its selection of tests, its log, and missing servers. */
@EnabledOnOs(
        value = {OS.LINUX, OS.MAC},
        disabledReason = "it is a script of bash")
@Tag("release-tools")
class TestVerbTest {

    private static final String RABBITMQ = "usr/lib/rabbitmq/bin/rabbitmq-server";
    private static final String POSTGRESQL = "usr/lib/postgresql/15/bin/postgres";
    private static final String PGBOUNCER = "usr/sbin/pgbouncer";
    private static final String PROMETHEUS = "bin/prometheus";
    private static final String NGINX = "usr/sbin/nginx";
    private static final String CHROMIUM = "bin/chromium";
    private static final String GRADLE = "bin/gradle";
    private static final String NODE = "bin/node";

    private ScriptCheckout checkout;

    @BeforeEach
    void copyScripts(@TempDir Path directory) throws Exception {
        checkout = new ScriptCheckout(directory);
        checkout.maven("");
        for (var server : List.of(
                RABBITMQ, POSTGRESQL, PGBOUNCER, PROMETHEUS, "bin/alertmanager", NGINX, CHROMIUM, "bin/chromedriver"))
            checkout.write(server, "");
        checkout.write(NODE, "#!/bin/sh\necho v26.0.0");
        checkout.write("bin/npm", "");
        checkout.write(GRADLE, "#!/bin/sh\necho 'Gradle 9.3.1'");
    }

    @ParameterizedTest
    @CsvSource({"-Dtest=AnyTest, none", "-Dtests.excluded=slow, slow"})
    void options_select_the_tests_or_reach_maven(String option, String excluded) throws Exception {
        assertThat(checkout.run(0, "test", "-Dname=two words", option)).doesNotContain("Left out");

        assertThat(checkout.mavenArguments()).contains("-Dtests.excluded=" + excluded, "-Dname=two words");
    }

    @ParameterizedTest
    @CsvSource({
        "test, faults | GROUPS",
        "test --faults, !(sample | faults & !(GROUPS))",
        "test --release -o, !(GROUPS)",
        "test --release browser, !release-browser"
    })
    void a_tier_excludes_the_others_and_knows_the_groups_of_the_pom(String call, String excluded) throws Exception {
        var groups = Files.readString(Checkout.file("pom.xml")).split("</?tests.release>", -1)[1];

        assertThat(checkout.run(0, call.split(" ", -1))).contains("Not run: formatter, linters and null checks");

        assertThat(checkout.mavenArguments())
                .contains("-Dtests.excluded=" + excluded.replace("GROUPS", groups))
                .doesNotContain("--faults", "--release", "browser");
    }

    @ParameterizedTest
    @CsvSource({
        "test --release browsers, one of these groups",
        "test --release browser tools, one of these groups",
        "test --faults --release, choose one tier"
    })
    void a_wrong_selection_runs_nothing(String call, String remedy) throws Exception {
        assertThat(checkout.run(2, call.split(" ", -1))).contains(remedy);

        assertThat(checkout.machine.resolve("arguments")).doesNotExist();
    }

    @Test
    void the_checks_see_no_classes_of_an_earlier_run_and_name_a_missing_linter() throws Exception {
        checkout.write("checkout/operator/cli/target/check/classes/Source.class", "");

        assertThat(checkout.run(0, "check")).contains("Left out: the shell scripts");

        assertThat(checkout.mavenArguments()).contains("-Pcheck");
        assertThat(checkout.root.resolve("operator/cli/target/check")).doesNotExist();
        checkout.environment.put("CI", "true");
        assertThat(checkout.run(1, "check")).contains("ShellCheck is missing");
    }

    @ParameterizedTest
    @CsvSource({
        RABBITMQ + ", RabbitMQ, none | rabbitmq",
        POSTGRESQL + ", PostgreSQL 15, none | pgbench",
        PGBOUNCER + ", PgBouncer, none",
        PROMETHEUS + ", Prometheus, none | prometheus",
        NGINX + ", nginx, none | nginx",
        CHROMIUM + ", Chromium, none | chromium",
        NODE + ", Node.js, none | nodejs",
        GRADLE + ", Gradle, none | gradle"
    })
    void a_missing_server_is_named_and_fails_only_in_ci(String file, String server, String excluded) throws Exception {
        Files.delete(checkout.machine.resolve(file));

        assertThat(checkout.run(0, "test", "-Dtest=AnyTest")).contains("Left out: the tests that need " + server);
        assertThat(checkout.mavenArguments()).contains("-Dtests.excluded=" + excluded);

        checkout.environment.put("CI", "true");
        assertThat(checkout.run(1, "test", "-Dtest=AnyTest")).contains(server + " is missing");
    }

    @Test
    void micromamba_replaces_an_old_gradle_once() throws Exception {
        checkout.write(GRADLE, "#!/bin/sh\necho 'Gradle 4.4.1'");
        checkout.write("bin/micromamba", "#!/bin/sh\nuntil [ \"$1\" = --prefix ]; do shift; done; mkdir -p \"$2\"");
        checkout.maven("echo \"$PATH\"");

        assertThat(checkout.run(0, "test", "--release"))
                .contains("installing Gradle")
                .doesNotContain("Left out");
        assertThat(checkout.run(0, "test", "--release")).doesNotContain("installing Gradle", "Left out");
        assertThat(checkout.root.resolve(".tidings/test-release.log"))
                .content()
                .startsWith(checkout.root + "/.tidings/gradle-");
    }

    @Test
    void the_chosen_rabbitmq_must_exist_and_reaches_the_tests() throws Exception {
        Files.delete(checkout.machine.resolve(RABBITMQ));
        checkout.maven("echo \"$TIDINGS_RABBITMQ_HOME\"");
        checkout.environment.put("TIDINGS_RABBITMQ_HOME", "rabbit");
        assertThat(checkout.run(1, "test")).contains("has no sbin/rabbitmq-server");

        checkout.write("caller/rabbit/sbin/rabbitmq-server", "");

        assertThat(checkout.run(0, "test")).doesNotContain("Left out");
        assertThat(checkout.root.resolve(".tidings/test.log")).content().startsWith(checkout.caller + "/rabbit\n");
    }

    @Test
    void the_output_has_progress_causes_and_totals_and_the_log_has_the_rest() throws Exception {
        checkout.maven("""
            cat <<END
            [INFO] Building Tidings: core 0.1.0-SNAPSHOT      [3/18]
            [INFO] Tests run: 9, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 12.50 s -- in SlowTest
            [INFO] Tests run: 9, Failures: 0, Errors: 0, Skipped: 0
            [ERROR] BellTest.rings -- Time elapsed: 0.1 s <<< FAILURE!
            expected: 2
            [INFO] chatter
            more chatter
            [ERROR] Tests run: 10, Failures: 1, Errors: 2, Skipped: 4
            END
            exit 5""");
        var log = checkout.root.resolve(".tidings/test.log");

        assertThat(checkout.run(5, "test"))
                .contains("core [3/18]", "SlowTest: 12 s", "BellTest.rings", "expected: 2", log.toString())
                .doesNotContain("chatter")
                .endsWith("\n12 passed, 3 failed, 4 skipped\n");
        assertThat(log).content().contains("chatter");
    }

    @Test
    void a_maven_that_cannot_start_shows_why() throws Exception {
        checkout.maven("echo 'Unrecognized option: --fault'; exit 1");

        assertThat(checkout.run(1, "test", "--fault")).contains("Unrecognized option: --fault");
    }

    @Test
    void a_signal_ends_maven_too() throws Exception {
        checkout.maven("echo '[INFO] Building core 1 [1/1]'; exec tail -f \"$0\"");
        var launcher = checkout.start("test");
        await().until(() -> checkout.output().contains("core [1/1]"));
        var children = launcher.descendants().toList();

        launcher.destroy();

        assertThat(launcher.waitFor()).isEqualTo(143);
        await().until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
    }
}
