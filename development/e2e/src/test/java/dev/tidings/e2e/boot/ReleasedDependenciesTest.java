package dev.tidings.e2e.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maven gives a user's project all that a release gave it, in versions that work together. */
@Tag("release-versions")
class ReleasedDependenciesTest {

    private static final String OLDEST_BOOT = Boot.SUPPORTED.getFirst().version();
    private static final List<String> BOOTS =
            List.of(OLDEST_BOOT, Boot.SUPPORTED.getLast().version());

    private static final String FIRST_STARTER = "spring-boot-starter";
    private static final String JDBC = "org.springframework.boot:spring-boot-starter-jdbc";

    /** Plain Java names these modules, and a starter brings them or has no use for them. */
    private static final List<String> WITH_NEWEST_JACKSON = List.of("json", "postgres", "operations");

    private static final List<String> NOT_FOR_APPLICATIONS = List.of("cli", "jackson", "kafka-jackson");

    /** By module, the clients that it must leave to others. */
    private static final Map<String, List<String>> FOREIGN_CLIENTS = Map.of(
            FIRST_STARTER,
            List.of("kafka-clients"),
            "spring-boot-starter-rabbitmq",
            List.of("kafka-clients"),
            "spring-boot-starter-kafka",
            List.of("amqp-client"),
            "spring-boot-starter-postgres",
            List.of("kafka-clients", "amqp-client"),
            "spring-boot-dev",
            List.of("kafka-clients", "amqp-client"));

    /** By module, the artifacts that releases have brought with it. */
    private static final Map<String, List<String>> BROUGHT = new TreeMap<>();

    @AutoClose
    private static EmbeddedDatabase database;

    @BeforeAll
    static void prepare(@TempDir Path directory) throws IOException {
        for (var line : Files.readAllLines(Checkout.file("compatibility/dependencies.txt"))) {
            if (line.startsWith("#")) continue;
            var words = List.of(line.split(":? ", -1));
            BROUGHT.put(words.getFirst().replaceFirst("^tidings-", ""), words.subList(1, words.size()));
        }
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    @TestFactory
    @Tag("sample")
    Stream<DynamicTest> the_console_and_a_starter_bring_their_clients_and_kafka_may_come_first() throws Exception {
        var kafkaFirst = SmallProject.of(OLDEST_BOOT, "kafka", FIRST_STARTER).with(JDBC);
        return check(
                "sample",
                List.of(
                        SmallProject.of(null, "console"),
                        SmallProject.of(null, "spring-boot-starter-kafka"),
                        SmallProject.of(OLDEST_BOOT, "spring-boot-starter-postgres", "spring-boot-dev")),
                List.of(kafkaFirst));
    }

    @Test
    @Tag("sample")
    void each_module_of_the_bom_has_its_line() throws IOException {
        var modules = Pattern.compile("<artifactId>tidings-(?!bom)(.+)<")
                .matcher(Files.readString(Checkout.module("bom").resolve("pom.xml")))
                .results()
                .map(found -> found.group(1));

        assertThat(modules).containsExactlyInAnyOrderElementsOf(BROUGHT.keySet());
    }

    @TestFactory
    Stream<DynamicTest> each_module_alone_brings_what_a_release_brought() throws Exception {
        var projects = new ArrayList<SmallProject>();
        for (var module : BROUGHT.keySet()) {
            projects.add(SmallProject.of(null, module));
            for (var boot : BOOTS) projects.add(SmallProject.of(boot, module));
        }
        var starters = BOOTS.stream()
                .flatMap(boot ->
                        starters().map(starter -> SmallProject.of(boot, starter).with(JDBC)))
                .toList();
        return check("alone", projects, starters);
    }

    /** The starters share their versions, so the first one publishes for all. */
    @TestFactory
    Stream<DynamicTest> each_module_works_before_and_after_a_starter() throws Exception {
        var resolving = new ArrayList<SmallProject>();
        var publishing = new ArrayList<SmallProject>();
        for (var boot : BOOTS)
            for (var starter : starters().toList())
                for (var module : BROUGHT.keySet()) {
                    if (module.startsWith(FIRST_STARTER) || NOT_FOR_APPLICATIONS.contains(module)) continue;
                    var projects = starter.equals(FIRST_STARTER) ? publishing : resolving;
                    if (!WITH_NEWEST_JACKSON.contains(module) || !boot.equals(OLDEST_BOOT))
                        projects.add(SmallProject.of(boot, module, starter).with(JDBC));
                    projects.add(SmallProject.of(boot, starter, module).with(JDBC));
                }
        return check("pairs", resolving, publishing);
    }

    @Test
    void an_unsupported_boot_is_named_at_the_start_unless_tidings_is_off() throws Exception {
        var projects = List.of(
                SmallProject.of("3.3.13", FIRST_STARTER).with(JDBC),
                SmallProject.of("3.4.13", FIRST_STARTER).with(JDBC));
        var reactor = SmallProject.resolve("old-boot", projects);

        for (var project : projects) {
            assertThat(publish(reactor, project))
                    .contains("APPLICATION FAILED TO START", "Tidings needs Spring Boot 3.5", project.boot());
            assertThat(publish(reactor, project, "--tidings.enabled=false")).contains("Started Publishes");
        }
    }

    @Test
    void plain_java_with_older_annotations_of_jackson_is_told_the_version_at_its_start() throws Exception {
        var project = SmallProject.of(null, "json", "testkit")
                .with("com.fasterxml.jackson.core:jackson-annotations:2.21", "org.slf4j:slf4j-simple:2.0.18");

        var output = project.run(SmallProject.resolve("annotations", List.of(project)), "PublishesInPlainJava");

        assertThat(output).containsSubsequence("jackson-annotations:2.22", "Started", "jackson-annotations:2.22");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "postgres"})
    void plain_java_keeps_its_jackson_although_a_later_library_brings_an_older_one(String first) throws Exception {
        var project = SmallProject.of(null, "kafka", first)
                .with(
                        "net.logstash.logback:logstash-logback-encoder:9.0",
                        "dev.tidings:tidings-contracts:@tidings@",
                        "dev.tidings:tidings-testkit:@tidings@");

        var reactor = SmallProject.resolve("older-jackson", List.of(project));

        assertThat(reactor.classPathOf(project.name())).anyMatch(jar -> jar.contains("jackson-databind-3.2."));
        assertThat(project.run(reactor, "PublishesInPlainJava")).doesNotContain("Exception");
    }

    /** For Maven, the starter is such a later library. */
    @Test
    void json_before_the_starter_is_told_the_annotations_that_make_it_work_on_the_oldest_boot() throws Exception {
        var project = SmallProject.of(OLDEST_BOOT, "json", FIRST_STARTER).with(JDBC);
        var advised = project.with(JDBC, "com.fasterxml.jackson.core:jackson-annotations:2.22");

        assertThat(publish(SmallProject.resolve("json-first", List.of(project)), project))
                .containsSubsequence("jackson-annotations:2.22", "Started Publishes");
        assertThat(publish(SmallProject.resolve("json-advised", List.of(advised)), advised))
                .contains("Arrived: ");
    }

    @Test
    void the_modules_of_plain_java_agree_on_the_newest_jackson() throws Exception {
        var projects = List.of(
                SmallProject.of(null, "kafka"),
                SmallProject.of(null, "contracts"),
                SmallProject.of(null, "kafka", "contracts", "json", "postgres", "rabbitmq"));

        var reactor = SmallProject.resolveConverging("converging", projects);

        for (var project : projects)
            assertThat(reactor.classPathOf(project.name())).anyMatch(jar -> jar.contains("jackson-databind-3.2."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"console", "kafka"})
    void a_starter_in_another_module_of_the_application_gets_a_jackson_that_fits_the_oldest_boot(String first)
            throws Exception {
        var common = SmallProject.of(OLDEST_BOOT, FIRST_STARTER);
        var project = SmallProject.of(OLDEST_BOOT, first).with(common.coordinates());

        var reactor = SmallProject.resolve("distant-starter", List.of(common, project));

        assertThat(reactor.classPathOf(project.name()))
                .filteredOn(jar -> jar.matches(".*tools.jackson.core.jackson-.*"))
                .hasSize(2)
                .allMatch(jar -> jar.contains("-3.1."));
    }

    private static Stream<String> starters() {
        return BROUGHT.keySet().stream().filter(module -> module.startsWith(FIRST_STARTER));
    }

    private static Stream<DynamicTest> check(String name, List<SmallProject> resolving, List<SmallProject> publishing)
            throws IOException, InterruptedException {
        var all = Stream.concat(resolving.stream(), publishing.stream()).toList();
        var reactor = SmallProject.resolve(name, all);
        var published = new HashSet<Set<String>>();
        return all.stream()
                .map(project -> DynamicTest.dynamicTest(project.name(), () -> {
                    assertBringsWhatReleasesBrought(project, reactor.artifactsOf(project.name()));
                    var jars = Set.copyOf(reactor.classPathOf(project.name()));
                    if (OLDEST_BOOT.equals(project.boot()) && starters().anyMatch(project.modules()::contains))
                        assertThat(jars)
                                .filteredOn(jar -> jar.matches(".*tools.jackson.core.jackson-.*"))
                                .as("Jackson 3, which this Boot leaves to the starter")
                                .allMatch(jar -> jar.contains("-3.1."));
                    if (publishing.contains(project) && published.add(jars))
                        assertThat(publish(reactor, project)).contains("Arrived: Sighted[ship={name=Argo}]");
                }));
    }

    private static void assertBringsWhatReleasesBrought(SmallProject project, List<String> artifacts) {
        var foreign = new HashSet<>(List.of("kafka-clients", "amqp-client"));
        for (var module : project.modules()) {
            assertThat(artifacts).containsAll(BROUGHT.getOrDefault(module, List.of()));
            foreign.retainAll(FOREIGN_CLIENTS.getOrDefault(module, List.of()));
        }
        assertThat(artifacts).noneMatch(foreign::contains);
    }

    private static String publish(Reactor reactor, SmallProject project, String... more)
            throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(
                "--spring.application.name=harbour",
                "--tidings.broker.type=postgres",
                "--spring.datasource.url=" + database.jdbcUrl(),
                "--spring.datasource.username=" + database.user(),
                "--spring.datasource.password=" + database.password()));
        arguments.addAll(List.of(more));
        return project.run(reactor, "Publishes", arguments.toArray(String[]::new));
    }
}
