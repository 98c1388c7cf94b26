package dev.tidings.e2e.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The application of {@link BootVersionsTest} on Kafka with TLS and a login. Each version of Boot chooses its client. */
@Tag("release-versions")
class BootVersionsOnKafkaTest {
    private static UserProjects projects;
    private static EmbeddedDatabase server;

    @BeforeAll
    static void resolveAndStartTheDatabase(@TempDir Path directory) throws Exception {
        projects = new UserProjects(Boot.ON_KAFKA);
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    @AfterAll
    static void endTheDatabase() {
        if (server != null) server.close();
    }

    static List<Boot> versions() {
        return Boot.ON_KAFKA;
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_application_works_with_the_client_of(Boot boot) throws Exception {
        var name = "boot_" + boot.name().replaceAll("\\W", "_");
        var url = server.jdbcUrl().replaceFirst("/[^/]+$", "/" + name);
        database(server.jdbcUrl()).sql("create database " + name).update();
        var database = database(url);

        try (var application = start(boot, url)) {
            application.awaitStart();

            assertThat(application.post("/orders/unicorn", "first").statusCode())
                    .isEqualTo(500);
            application.post("/orders/book", "second");
            BootVersionsTest.moreHandlersThanConnectionsKeepTenantAndTrace(application, database);
            await().untilAsserted(() -> assertThat(
                            BootVersionsTest.texts(database, "select item || ' ' || correlation from shipment"))
                    .containsExactly("book second"));
            assertThat(application.post("/weights", "request").body()).isEqualTo("500");
            await().until(() -> application.log().contains("Counted in main")); // a broadcast of a recurring message
            assertThat(application
                            .get("/actuator/health")
                            .at("/components/tidings/details/broker")
                            .asString())
                    .startsWith("Kafka");
            await().untilAsserted(() -> assertThat(
                            application.console("api/v1/doctor", null).body())
                    .contains("Kafka", "bound to order.events", "shipping.queue"));

            assertThat(application.log())
                    .contains("v" + boot.version(), "Kafka version: " + clientOf(boot))
                    .contains("With connection details: Connected", "In a test: [Sent[number=-1]]")
                    .doesNotContain("Tidings ignores", "s3cret", "NoSuchMethodError", "NoClassDefFoundError");
        }
    }

    private static String clientOf(Boot boot) throws IOException {
        var versions = Tools.REPOSITORY.resolve(
                "org/springframework/boot/spring-boot-dependencies/%1$s/spring-boot-dependencies-%1$s.pom"
                        .formatted(boot.version()));
        return Pattern.compile("<kafka.version>(.+)<")
                .matcher(Files.readString(versions))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static RunningApplication start(Boot boot, String url) throws Exception {
        var kafka = SecureKafka.shared();
        kafka.clear();
        var properties = kafka.propertiesOf(SecureKafka.ROOT);
        properties.put("spring.datasource.url", url);
        properties.put("spring.datasource.username", server.user());
        properties.put("spring.datasource.password", server.password());
        return new RunningApplication(projects.directoryOf(boot), projects.build(boot), properties);
    }

    private static JdbcClient database(String url) {
        return JdbcClient.create(new DriverManagerDataSource(url, server.user(), server.password()));
    }
}
