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

        assertNoJar(RABBITMQ + "|" + KAFKA + "|qpid|derby|bcprov");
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

    @Test
    void a_second_service_gets_the_events_also_after_a_restart_of_each() throws Exception {
        build(pom -> pom);
        var billing = buildBilling();
        int database = FreePort.take();
        var properties = billing.resolve("target/classes/application.properties");
        var portOfPage = block(PAGE, "properties").replaceFirst("(?s).*database-port=(\\d+).*", "$1");
        Files.writeString(properties, Files.readString(properties).replace(":" + portOfPage, ":" + database));
        var first = fromClasses("-Dtidings.dev.database-port=" + database);
        var second = List.of(
                "-Dserver.port=0",
                "-Dserver.address=127.0.0.1",
                "-Dtidings.start-timeout=2m",
                "-cp",
                billing.resolve("target/classes") + File.pathSeparator + classPath(),
                "org.example.billing.BillingApplication");

        try (var welcome = start(first)) {
            welcome.awaitOutput("Started WelcomeApplication");
            try (var accounts = new UserApplication(billing, second)) {
                accounts.awaitOutput("Started BillingApplication");
                register("ada@example.org", "Ada");
                accounts.awaitOutput("Account for Ada");
            }
            register("bob@example.org", "Bob");
            welcome.awaitOutput("Mail to bob@example.org");
        }
        try (var welcome = start(first)) {
            welcome.awaitOutput("Started WelcomeApplication");
            try (var accounts = new UserApplication(billing, second)) {
                assertThat(accounts.awaitOutput("Account for Bob")).doesNotContain("Account for Ada");
            }
        }
    }

    /** Running the second test would need Docker. */
    @Test
    void the_guides_first_test_passes_and_its_test_with_testcontainers_compiles() throws Exception {
        var more = String.join("", blocks("testing.md", "xml"));
        writeProject(pom -> pom.replaceFirst("(?m)^  </dependencies>", more + "$0"));
        for (var test : List.of("WelcomeApplicationTest.java", "UsersTest.java"))
            write(
                    PROJECT.resolve("src/test/java/org/example/welcome").resolve(test),
                    Files.readString(Path.of("src/test/resources/testcontainers/java", test)));
        sharePrograms(PROJECT);

        Tools.maven(PROJECT, repository, WORK.resolve("maven.log"), "test", "-Dtest=WelcomeApplicationTest");

        assertThat(WORK.resolve("maven.log")).content().contains("Tests run: 2, Failures: 0, Errors: 0");
        assertThat(PROJECT.resolve("target/test-classes/org/example/welcome/UsersTest.class"))
                .exists();
    }

    private static String withStarter(String transport, String pom) {
        var more = "<dependency><groupId>dev.tidings</groupId><artifactId>%s</artifactId></dependency>";
        return pom.replace("starter-postgres", "starter-" + transport)
                .replaceFirst(
                        "(?m)^  </dependencies>",
                        more.formatted("tidings-console") + more.formatted("tidings-spring-boot-test") + "$0");
    }

    private static void build(UnaryOperator<String> edit, String... first) throws IOException, InterruptedException {
        writeProject(edit);
        var goals = new ArrayList<>(List.of(first));
        goals.addAll(List.of("package", "dependency:build-classpath", "-Dmdep.outputFile=class-path.txt"));
        Tools.maven(PROJECT, repository, WORK.resolve("maven.log"), goals.toArray(String[]::new));
        sharePrograms(PROJECT);
    }

    private static void writeProject(UnaryOperator<String> edit) throws IOException {
        Tools.emptied(PROJECT);
        write(PROJECT.resolve("pom.xml"), edit.apply(block(PAGE, "xml")));
        write(PROJECT.resolve("src/main/resources/application.properties"), block(PAGE, "properties"));
        write(
                PROJECT.resolve("src/main/java/org/example/welcome/WelcomeApplication.java"),
                "package org.example.welcome;\n" + block(PAGE, "java"));
    }

    private static Path buildBilling() throws IOException, InterruptedException {
        var project = Tools.emptied(WORK.resolve("billing"));
        write(project.resolve("pom.xml"), block(PAGE, "xml").replace(">welcome<", ">billing<"));
        write(
                project.resolve("src/main/resources/application.properties"),
                blocks(PAGE, "properties").getLast());
        write(
                project.resolve("src/main/java/org/example/billing/BillingApplication.java"),
                "package org.example.billing;\n" + blocks(PAGE, "java").getLast());
        Tools.maven(project, repository, WORK.resolve("maven.log"), "compile");
        sharePrograms(project);
        return project;
    }

    private static void sharePrograms(Path project) throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(project.resolve("target/tidings-dev")).resolve("programs"),
                Files.createDirectories(SharedPrograms.POSTGRESQL));
    }

    /** Returns the first block of code in this language on a page of the guide. */
    static String block(String name, String language) throws IOException {
        return blocks(name, language).getFirst();
    }

    private static List<String> blocks(String name, String language) throws IOException {
        var page = Files.readString(Checkout.file("docs/guide", name));
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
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
        all.add("-Dtidings.dev.database-port=0"); // the options may override it
        all.addAll(options);
        return new UserApplication(PROJECT, all);
    }

    private void assertMailsAndParks(UserApplication application) throws IOException, InterruptedException {
        assertThat(application.awaitOutput("Started WelcomeApplication")).doesNotContain("there is no store");
        register("ada@example.org", "Ada");
        register("no address", "Ada");
        application.awaitOutput("Mail to ada@example.org");
        assertThat(application.awaitOutput("after 3 attempts: handler-failed: invalid address"))
                .containsOnlyOnce("Mail to ")
                .containsOnlyOnce("Mails.welcome(WelcomeApplication.java:");
    }

    private void register(String email, String name) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/users"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"email\":\"" + email + "\",\"name\":\"" + name + "\"}"))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
    }
}
