package dev.tidings.e2e.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The projects in {@code examples} pass their tests with the artifacts of this build. */
@Tag("release-examples")
class ExamplesTest {

    private static final Path EXAMPLES = Checkout.ROOT.resolve("examples");
    private static final Path SPRING = EXAMPLES.resolve("spring-jpa");
    static final Path CONSOLE = EXAMPLES.resolve("console");
    private static final Path WORK = Path.of("target", "examples").toAbsolutePath();

    /** None of these JVMs lives long enough for the second compiler to pay. */
    private static final String CHEAP_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    private static Path repository;

    @BeforeAll
    static void install() throws Exception {
        repository = BuiltArtifacts.installIn(WORK.resolve("repository"));
    }

    @Test
    @Tag("sample")
    void the_spring_project_passes_its_tests() throws Exception {
        test(List.of(SPRING), "--projects=" + SPRING.getFileName());
    }

    @Test
    void the_other_maven_projects_pass_their_tests() throws Exception {
        var others = new ArrayList<>(mavenProjects());
        others.remove(SPRING);
        others.remove(EXAMPLES.resolve("beside-nodejs"));
        others.remove(CONSOLE);
        test(others, "--projects=!" + SPRING.getFileName());
    }

    @Test
    void the_modules_run_without_the_amqp_client() throws Exception {
        test(
                List.of(EXAMPLES.resolve("modules")),
                "--projects=modules",
                "-DexcludedGroups=move",
                "-Dmaven.test.dependency.excludes=com.rabbitmq:amqp-client");
    }

    @Test
    @Tag("rabbitmq")
    void the_modules_move_to_a_real_rabbitmq() throws Exception {
        test(
                List.of(EXAMPLES.resolve("modules")),
                "--projects=modules",
                "-Dgroups=move",
                "-Drabbitmq=" + RabbitNode.shared().uri());
    }

    static void test(List<Path> projects, String... options) throws Exception {
        for (var project : projects) {
            sharePrograms(project.resolve("target"));
            Tools.emptied(project.resolve("target/surefire-reports"));
        }

        var arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-DargLine=" + CHEAP_JVM, "-fae", "test"));
        Tools.maven(EXAMPLES, repository, WORK.resolve("maven.log"), arguments.toArray(String[]::new));

        assertThat(projects)
                .as("projects with a report of their tests; examples/pom.xml must list each")
                .isNotEmpty()
                .allSatisfy(project -> assertThat(project.resolve("target/surefire-reports"))
                        .isDirectoryContaining("glob:**Test.xml"));
    }

    @Test
    @Tag("gradle")
    void the_kotlin_project_passes_its_tests() throws Exception {
        var project = EXAMPLES.resolve("kotlin");
        sharePrograms(project.resolve("build"));
        var cheapTests = Files.writeString(WORK.resolve("cheap-tests.gradle"), """
            allprojects { tasks.withType(Test).configureEach { jvmArgs('%s'.split(' ')) } }
            """.formatted(CHEAP_JVM));
        var log = WORK.resolve("gradle.log");
        var command = List.of(
                "gradle",
                "--no-daemon",
                "--console=plain",
                "--init-script=" + cheapTests,
                "-Pkotlin.compiler.execution.strategy=in-process", // no daemon of Kotlin either
                "-Dorg.gradle.jvmargs=-Xmx1g " + CHEAP_JVM,
                "-Dmaven.repo.local=" + repository,
                "test",
                "--rerun");

        boolean passed = Tools.succeeds(project, log, command);

        var output = Files.readString(log, ISO_8859_1);
        assertThat(passed).as(output).isTrue();
        assertThat(output).containsPattern("ShopTest > .* PASSED").containsPattern("KotlinTypesTest > .* PASSED");
    }

    private static List<Path> mavenProjects() throws IOException {
        try (var all = Files.list(EXAMPLES)) {
            return all.filter(each -> Files.exists(each.resolve("pom.xml"))).toList();
        }
    }

    /** Each example unpacks PostgreSQL into its build directory, unless the programs are there. */
    static void sharePrograms(Path buildDirectory) throws IOException {
        var programs = Files.createDirectories(buildDirectory).resolve("postgresql");
        if (Files.isDirectory(programs, LinkOption.NOFOLLOW_LINKS)) return;
        Files.deleteIfExists(programs);
        Files.createSymbolicLink(programs, Files.createDirectories(SharedPrograms.POSTGRESQL));
    }
}
