package dev.tidings.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project of docs/guide/getting-started-spring.md, pasted from the page, with each starter. */
@Tag("release-examples")
class TutorialTest {

    private static final Path WORK = Path.of("target", "tutorial").toAbsolutePath();
    private static final Path PROJECT = WORK.resolve("project");
    private static final String PAGE = "getting-started-spring.md";
    private static final String JAR = "target/welcome-1.0.jar";
    private static final String RABBITMQ = "amqp-client|tidings-rabbitmq|netty";
    private static final String KAFKA = "kafka";

    private static Path repository;

    private final int port = FreePort.take();

    @BeforeAll
    static void install() throws Exception {
        repository = BuiltArtifacts.installIn(WORK.resolve("repository"));
    }

    @Test
    @Tag("sample")
    void it_runs_without_a_database_and_its_jar_runs_ahead_of_time_on_a_given_one(@TempDir Path data) throws Exception {
        build(pom -> pom, "compile", "spring-boot:process-aot");

        try (var application = start(fromClasses())) {
            assertMailsAndParks(application);
            application.awaitOutput("Tidings console: http://127.0.0.1:");
        }

        try (var inAnImage = new UserApplication(
                Files.createDirectory(PROJECT.resolve("image")),
                fromClasses("-Dspring.main.web-application-type=none"))) {
            assertThat(inAnImage.awaitOutput("APPLICATION FAILED TO START"))
                    .contains("outside its project's directory");
        }

        try (var jar = new ZipFile(PROJECT.resolve(JAR).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .noneMatch(name -> name.matches(".*(embedded|spring-boot-dev|tidings-console).*jar"));
        }
        var database = EmbeddedDatabase.at(data)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        var options = new ArrayList<>(UserApplication.on(database));
        options.addAll(List.of("-Dspring.aot.enabled=true", "-jar", JAR));
        try (database;
                var application = start(options)) {
            application.awaitOutput("Starting AOT-processed");
            assertMailsAndParks(application);
        }
    }

    @Test
    void the_starter_for_postgresql_brings_no_client_even_with_the_database_for_development() throws Exception {
        build(pom -> pom);

        assertNoJar(RABBITMQ + "|" + KAFKA + "|qpid|derby");
    }

    @Test
    void the_starter_for_rabbitmq_needs_only_the_address(@TempDir Path data) throws Exception {
        build(pom -> withStarter("rabbitmq", pom));

        assertNoJar(KAFKA);
        try (var broker = EmbeddedBroker.at(data).port(0).start();
                var application = start(fromClasses("-Dtidings.broker.uri=" + broker.uri()))) {
            application.awaitOutput("transport=rabbitmq");
            assertMailsAndParks(application);
        }
    }

    @Test
    void the_starter_for_kafka_needs_only_the_address() throws Exception {
        build(pom -> withStarter("kafka", pom));

        try (var application = start(fromClasses("-Dspring.kafka.bootstrap-servers=" + SharedKafka.servers()))) {
            application.awaitOutput("transport=kafka");
            assertMailsAndParks(application);
        }
    }

    private static String withStarter(String transport, String pom) {
        var more = "<dependency><groupId>dev.tidings</groupId><artifactId>%s</artifactId></dependency>";
        return pom.replace("starter-postgres", "starter-" + transport)
                .replaceFirst(
                        "(?m)^  </dependencies>",
                        more.formatted("tidings-console") + more.formatted("tidings-spring-boot-test") + "$0");
    }

    private static void build(UnaryOperator<String> edit, String... first) throws IOException, InterruptedException {
        Tools.emptied(PROJECT);
        write("pom.xml", edit.apply(block(PAGE, "xml")));
        write("src/main/resources/application.properties", block(PAGE, "properties"));
        write(
                "src/main/java/org/example/welcome/WelcomeApplication.java",
                "package org.example.welcome;\n" + block(PAGE, "java"));
        var goals = new ArrayList<>(List.of(first));
        goals.addAll(List.of("package", "dependency:build-classpath", "-Dmdep.outputFile=class-path.txt"));
        Tools.maven(PROJECT, repository, WORK.resolve("maven.log"), goals.toArray(String[]::new));
        Files.createSymbolicLink(
                Files.createDirectories(PROJECT.resolve("target/tidings-dev")).resolve("programs"),
                Files.createDirectories(SharedPrograms.POSTGRESQL));
    }

    /** Returns the first block of code in this language on a page of the guide. */
    static String block(String name, String language) throws IOException {
        var page = Files.readString(Checkout.file("docs/guide", name));
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static void write(String file, String text) throws IOException {
        Files.createDirectories(PROJECT.resolve(file).getParent());
        Files.writeString(PROJECT.resolve(file), text);
    }

    private static void assertNoJar(String names) throws IOException {
        assertThat(List.of(classPath().split(File.pathSeparator, -1)))
                .map(jar -> Path.of(jar).getFileName().toString())
                .anyMatch(name -> name.startsWith("tidings-console"))
                .noneMatch(Pattern.compile(names).asPredicate());
    }

    private static String classPath() throws IOException {
        return Files.readString(PROJECT.resolve("class-path.txt")).strip();
    }

    private static List<String> fromClasses(String... options) throws IOException {
        var all = new ArrayList<>(List.of(options));
        all.addAll(List.of(
                "-cp",
                PROJECT.resolve("target/classes") + File.pathSeparator + classPath(),
                "org.example.welcome.WelcomeApplication"));
        return all;
    }

    private UserApplication start(List<String> options) throws IOException {
        var all = new ArrayList<>(
                List.of("-Dserver.port=" + port, "-Dserver.address=127.0.0.1", "-Dtidings.start-timeout=2m"));
        all.addAll(options);
        return new UserApplication(PROJECT, all);
    }

    private void assertMailsAndParks(UserApplication application) throws IOException, InterruptedException {
        assertThat(application.awaitOutput("Started WelcomeApplication")).doesNotContain("there is no store");
        try (var http = HttpClient.newHttpClient()) {
            for (var email : List.of("ada@example.org", "no address")) {
                var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/users"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"email\":\"" + email + "\",\"name\":\"Ada\"}"))
                        .build();
                assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
            }
        }
        application.awaitOutput("Mail to ada@example.org");
        assertThat(application.awaitOutput("after 3 attempts: handler-failed: invalid address"))
                .containsOnlyOnce("Mail to ")
                .containsOnlyOnce("Mails.welcome(WelcomeApplication.java:");
    }
}
