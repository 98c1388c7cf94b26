package dev.tidings.e2e.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.fixtures.Surface;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.FileSystemUtils;

/**
 * Programs that follow the manual of preview 6 work with the current code. If you break one on purpose, edit its frozen
 * source, and give the step in the changelog.
 */
@Tag("faults")
class FrozenManualTest {

    private static final Path SNIPPETS = Checkout.file("compatibility", "b5f83c70", "snippets");
    private static final Path EXAMPLES = SNIPPETS.resolveSibling("examples");
    private static final Path WORK = Path.of("target", "frozen-manual").toAbsolutePath();
    private static final Path CLASSES = WORK.resolve("classes");

    /** The repository's own fixtures, and the shop with its exporters, which Spring Boot would start. */
    private static final Pattern NOT_OF_A_USER = Pattern.compile(
            "/(development/[\\w-]+|shop)/target/|/[^/]*(otlp|otel|opentelemetry|tracing|springdoc)[^/]*\\.jar");

    /** The tests of this example use more of the generated classes than their stand-ins have. */
    private static final Path NEEDS_MAVEN = EXAMPLES.resolve("codecs/src/test");

    @BeforeAll
    static void compileTheSnippetsAndTheExamples() throws Exception {
        Tools.maven(
                Path.of("src/test/resources/frozen-manual"),
                Tools.REPOSITORY,
                Tools.emptied(WORK).resolve("libraries.log"),
                "-Dclass-paths=" + WORK,
                "-Djunit.version=" + Test.class.getPackage().getImplementationVersion(),
                "-Dspring-boot.version=" + SpringBootVersion.getVersion(),
                "dependency:build-classpath@compile",
                "dependency:build-classpath@runtime");
        try (var snippets = Files.walk(SNIPPETS);
                var examples = Files.walk(EXAMPLES)) {
            var sources = Stream.concat(snippets, examples)
                    .filter(file -> file.toString().endsWith(".java") && !file.startsWith(NEEDS_MAVEN));
            Tools.compile(sources.toList(), classPath("compile"), CLASSES);
        }
    }

    @Test
    void the_snippets_and_the_tutorials_run(@TempDir Path servers) throws Exception {
        runSnippets("--exclude-tag=slow", servers);
    }

    @Test
    void the_modules_of_the_manual_are_released() throws IOException {
        var surface = new Surface("modules");
        Pattern.compile("<artifactId>(tidings-.+)</artifactId>")
                .matcher(Files.readString(Checkout.file("library", "bom", "pom.xml")))
                .results()
                .forEach(module -> surface.add(module.group(1)));

        surface.assertKeepsReleases();
    }

    @Test
    @Tag("release-examples")
    void the_slow_snippets_run(@TempDir Path servers) throws Exception {
        runSnippets("--include-tag=slow", servers);
    }

    @Test
    @Tag("release-examples")
    void the_maven_examples_pass_their_tests() throws Exception {
        var projects = new ArrayList<Path>();
        try (var frozen = Files.list(EXAMPLES)) {
            for (var example : frozen.toList()) if (!example.endsWith("kotlin")) projects.add(project(example));
        }
        var modules = projects.stream().map(project -> "<module>" + project.getFileName() + "</module>");
        Files.writeString(WORK.resolve("pom.xml"), """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>org.example</groupId><artifactId>all</artifactId><version>1</version><packaging>pom</packaging>
              <modules>%s</modules>
            </project>""".formatted(String.join("", modules.toList())));

        Tools.maven(WORK, repository(), WORK.resolve("maven.log"), "-DargLine=-XX:TieredStopAtLevel=1", "-fae", "test");

        assertThat(projects)
                .filteredOn(project -> Files.exists(project.resolve("src/test")))
                .isNotEmpty()
                .allSatisfy(project -> assertThat(project.resolve("target/surefire-reports"))
                        .isDirectoryContaining("glob:**Test.xml"));
    }

    @Test
    @Tag("gradle")
    @Tag("release-examples")
    void the_kotlin_example_passes_its_test() throws Exception {
        var output = run(
                project(EXAMPLES.resolve("kotlin")),
                "gradle",
                "--no-daemon",
                "--console=plain",
                "-Pkotlin.compiler.execution.strategy=in-process",
                "-Dmaven.repo.local=" + repository(),
                "test");

        assertThat(output).containsPattern("ShopTest > .* PASSED");
    }

    private static void runSnippets(String selection, Path servers) throws Exception {
        var classPath = new ArrayList<>(List.of(CLASSES.toString(), SNIPPETS.toString()));
        classPath.addAll(classPath("runtime"));
        try (var broker = EmbeddedBroker.at(servers.resolve("broker")).port(0).start();
                var database = EmbeddedDatabase.at(servers.resolve("database"))
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start()) {
            var output = run(
                    WORK,
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED", // for crash tests
                    "-Dspring.datasource.url=%s?user=%s&password=%s"
                            .formatted(database.jdbcUrl(), database.user(), database.password()),
                    "-Dmanual.amqp=" + broker.uri(),
                    "-cp",
                    String.join(File.pathSeparator, classPath),
                    "org.junit.platform.console.ConsoleLauncher",
                    "execute",
                    "--disable-ansi-colors",
                    "--select-package=manual",
                    selection);

            assertThat(output).containsPattern("[1-9]\\d* tests successful");
        }
    }

    private static String run(Path directory, String... command) throws Exception {
        var log = directory.resolve("run.log");
        boolean passed = Tools.succeeds(directory, log, List.of(command));
        var output = Files.readString(log, ISO_8859_1);
        assertThat(passed).as(output).isTrue();
        return output;
    }

    private static List<String> classPath(String scope) throws IOException {
        var released = Tools.CLASS_PATH.stream()
                .filter(entry -> !NOT_OF_A_USER.matcher(entry).find());
        return Stream.concat(released, Stream.of(Files.readString(WORK.resolve(scope))))
                .toList();
    }

    /** Returns a project with the frozen sources, and the build files of today's example. */
    private static Path project(Path frozen) throws IOException {
        var name = frozen.getFileName().toString();
        var project = WORK.resolve(name);
        FileSystemUtils.copyRecursively(frozen, project);
        try (var files = Files.newDirectoryStream(Checkout.file("examples", name), "{pom.xml,*.gradle.kts}")) {
            for (var file : files) Files.copy(file, project.resolve(file.getFileName()));
        }
        ExamplesTest.sharePrograms(project.resolve(name.equals("kotlin") ? "build" : "target"));
        return project;
    }

    private static Path repository() throws Exception {
        return BuiltArtifacts.installIn(WORK.resolve("repository"));
    }
}
