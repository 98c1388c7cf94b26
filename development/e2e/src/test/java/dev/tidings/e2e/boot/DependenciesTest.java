package dev.tidings.e2e.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
import tools.jackson.core.Version;
import tools.jackson.databind.cfg.PackageVersion;

/** Maven gives a user's project only the client of its transport, and versions that work together. */
@Tag("release-versions")
class DependenciesTest {

    private static final String OLDEST_BOOT = Boot.SUPPORTED.getFirst().version();
    private static final List<String> BOOTS =
            List.of(OLDEST_BOOT, Boot.SUPPORTED.getLast().version());

    private static final String FIRST_STARTER = "spring-boot-starter";
    private static final String JDBC = "org.springframework.boot:spring-boot-starter-jdbc";

    private static final List<String> STARTERS =
            List.of(FIRST_STARTER, FIRST_STARTER + "-postgres", FIRST_STARTER + "-rabbitmq", FIRST_STARTER + "-kafka");

    /** The modules that the manual names beside a starter. */
    private static final List<String> BESIDE_A_STARTER = List.of(
            "spring-boot-dev",
            "spring-boot-test",
            "console",
            "kafka",
            "contracts",
            "opentelemetry",
            "resilience4j",
            "testkit",
            "embedded");

    /** By the client of a broker, the only modules that bring it. */
    private static final Map<String, List<String>> BRINGERS = Map.of(
            "amqp-client", List.of(FIRST_STARTER, FIRST_STARTER + "-rabbitmq"),
            "kafka-clients", List.of("kafka", FIRST_STARTER + "-kafka"));

    /** The Jackson of this build, which plain Java gets. */
    private static final Version JACKSON = PackageVersion.VERSION;

    private static final String NEWEST_JACKSON = "jackson-databind-" + JACKSON + ".jar";
    private static final String ITS_ANNOTATIONS = "jackson-annotations:2." + (20 + JACKSON.getMinorVersion());

    @AutoClose
    private static EmbeddedDatabase database;

    @BeforeAll
    static void prepare(@TempDir Path directory) throws IOException {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    @TestFactory
    Stream<DynamicTest> only_a_transport_brings_its_client_and_kafka_may_come_first() throws Exception {
        var kafkaFirst = SmallProject.of(OLDEST_BOOT, "kafka", FIRST_STARTER).with(JDBC);
        return check(
                "sample",
                List.of(
                        SmallProject.of(null, "console"),
                        SmallProject.of(null, "spring-boot-starter-kafka"),
                        SmallProject.of(
                                OLDEST_BOOT, "spring-boot-starter-postgres", "spring-boot-dev", "spring-boot-test")),
                List.of(kafkaFirst));
    }

    /** The starters share their versions, so the first one publishes for all. */
    @TestFactory
    Stream<DynamicTest> each_module_works_before_and_after_a_starter() throws Exception {
        var resolving = new ArrayList<SmallProject>();
        var publishing = new ArrayList<SmallProject>();
        for (var boot : BOOTS)
            for (var starter : STARTERS)
                for (var module : BESIDE_A_STARTER) {
                    var projects = starter.equals(FIRST_STARTER) ? publishing : resolving;
                    projects.add(SmallProject.of(boot, module, starter).with(JDBC));
                    projects.add(SmallProject.of(boot, starter, module).with(JDBC));
                }
        return check("pairs", resolving, publishing);
    }

    @Test
    void an_unsupported_boot_is_named_at_the_start_unless_tidings_is_off() throws Exception {
        // Before 3.4, Spring itself refuses the classes of Java 25.
        var project = SmallProject.of("3.4.13", FIRST_STARTER).with(JDBC);
        var reactor = SmallProject.resolve("old-boot", List.of(project));

        assertThat(publish(reactor, project))
                .contains("APPLICATION FAILED TO START", "Tidings needs Spring Boot 3.5", project.boot());
        assertThat(publish(reactor, project, "--tidings.enabled=false")).contains("Started Publishes");
    }

    @Test
    void plain_java_with_older_annotations_of_jackson_is_told_the_version_at_its_start() throws Exception {
        var project = SmallProject.of(null, "json", "testkit")
                .with("com.fasterxml.jackson.core:jackson-annotations:2.21", "org.slf4j:slf4j-simple:2.0.20");

        var output = project.run(SmallProject.resolve("annotations", List.of(project)), "PublishesInPlainJava");

        assertThat(output).containsSubsequence(ITS_ANNOTATIONS, "Started", ITS_ANNOTATIONS);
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

        assertThat(reactor.classPathOf(project.name())).anyMatch(jar -> jar.contains(NEWEST_JACKSON));
        assertThat(project.run(reactor, "PublishesInPlainJava")).doesNotContain("Exception");
    }

    /** For Maven, the starter is such a later library. */
    @Test
    void json_before_the_starter_is_told_the_annotations_that_make_it_work_on_the_oldest_boot() throws Exception {
        var project = SmallProject.of(OLDEST_BOOT, "json", FIRST_STARTER).with(JDBC);
        var advised = project.with(JDBC, "com.fasterxml.jackson.core:" + ITS_ANNOTATIONS);

        assertThat(publish(SmallProject.resolve("json-first", List.of(project)), project))
                .containsSubsequence(ITS_ANNOTATIONS, "Started Publishes");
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
            assertThat(reactor.classPathOf(project.name())).anyMatch(jar -> jar.contains(NEWEST_JACKSON));
    }

    @Test
    void a_starter_in_another_module_of_the_application_gets_a_jackson_that_fits_the_oldest_boot() throws Exception {
        var common = SmallProject.of(OLDEST_BOOT, FIRST_STARTER);
        var project = SmallProject.of(OLDEST_BOOT, "console").with(common.coordinates());

        var reactor = SmallProject.resolve("distant-starter", List.of(common, project));

        assertThat(reactor.classPathOf(project.name()))
                .filteredOn(jar -> jar.matches(".*tools.jackson.core.jackson-.*"))
                .hasSize(2)
                .allMatch(jar -> jar.contains("-3.1."));
    }

    private static Stream<DynamicTest> check(String name, List<SmallProject> resolving, List<SmallProject> publishing)
            throws IOException, InterruptedException {
        var all = Stream.concat(resolving.stream(), publishing.stream()).toList();
        var reactor = SmallProject.resolve(name, all);
        var published = new HashSet<Set<String>>();
        return all.stream()
                .map(project -> DynamicTest.dynamicTest(project.name(), () -> {
                    assertBringsOnlyItsClients(project, reactor.artifactsOf(project.name()));
                    var jars = Set.copyOf(reactor.classPathOf(project.name()));
                    if (OLDEST_BOOT.equals(project.boot()) && STARTERS.stream().anyMatch(project.modules()::contains))
                        assertThat(jars)
                                .filteredOn(jar -> jar.matches(".*tools.jackson.core.jackson-.*"))
                                .as("Jackson 3, which this Boot leaves to the starter")
                                .allMatch(jar -> jar.contains("-3.1."));
                    if (publishing.contains(project) && published.add(jars))
                        assertThat(publish(reactor, project)).contains("Arrived: Sighted[ship={name=Argo}]");
                }));
    }

    private static void assertBringsOnlyItsClients(SmallProject project, List<String> artifacts) {
        BRINGERS.forEach((client, bringers) -> assertThat(artifacts.contains(client))
                .as("brings " + client)
                .isEqualTo(project.modules().stream().anyMatch(bringers::contains)));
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
