package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.shop.email.EmailService;
import dev.tidings.shop.service.ServiceStartException;
import dev.tidings.shop.service.ShopService;
import dev.tidings.shop.user.UserService;
import dev.tidings.testkit.rabbit.FreePort;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each service alone, also without its broker or its database. */
@Tag("release-examples")
class ServiceAloneTest {

    private static final String AUDIT = "audit.queue";

    @Test
    void user_service_needs_its_database_but_not_its_broker(@TempDir Path directory) throws Exception {
        int port = FreePort.take();
        try (var database = database(directory)) {
            var first =
                    EmbeddedBroker.at(directory.resolve("broker")).port(port).start();
            var broker = first;
            var impatient = Map.of("spring.datasource.hikari.connection-timeout", "5000");
            try (var service = start(UserService.SERVICE, broker, database, impatient)) {
                var users = URI.create("http://127.0.0.1:" + service.port() + "/users");
                var health = users.resolve("/actuator/health");
                bindAudit(first);
                assertThat(Http.post(users, newUser("First")).status()).isEqualTo(201);
                await().until(() -> audited(first.uri()) == 1);

                goAway(first);
                await().until(() -> Http.get(health).status() == 503);
                assertThat(Http.post(users, newUser("Second")).status()).isEqualTo(201);
                assertThat(names(users)).containsExactly("First", "Second");

                var restarted = EmbeddedBroker.at(directory.resolve("broker"))
                        .port(port)
                        .start();
                broker = restarted;
                await().until(() -> audited(restarted.uri()) == 2);

                goAway(database);
                assertUnavailable(Http.post(users, newUser("Third")));
                assertUnavailable(Http.get(users));
            } finally {
                broker.close();
            }
        }
    }

    @Test
    void a_service_names_each_missing_setting() {
        assertThatThrownBy(() -> UserService.SERVICE.start(Map.of("server.port", "0")))
                .isInstanceOf(ServiceStartException.class)
                .hasMessageContainingAll(
                        "TIDINGS_BROKER_URI",
                        "TIDINGS_DATABASE_URL",
                        "TIDINGS_DATABASE_USER",
                        "TIDINGS_DATABASE_PASSWORD");
    }

    @Test
    void a_start_without_database_names_the_setting() throws Exception {
        var nowhere = "jdbc:postgresql://127.0.0.1:" + FreePort.take() + "/shop";
        assertThatThrownBy(() -> EmailService.SERVICE.start(Map.of(
                        "server.port", "0",
                        "tidings.broker.uri", "amqp://127.0.0.1:" + FreePort.take(),
                        "tidings.database.url", nowhere,
                        "tidings.database.user", "shop",
                        "tidings.database.password", "secret")))
                .isInstanceOf(ServiceStartException.class)
                .hasMessageContaining("TIDINGS_DATABASE_URL")
                .hasMessageNotContaining("secret");
    }

    @Test
    void a_service_refuses_a_broker_beside_queues_in_postgres() {
        assertThatThrownBy(() -> UserService.SERVICE.start(Map.of(
                        "tidings.broker.type",
                        "postgres",
                        "tidings.broker.uri",
                        "amqp://127.0.0.1:" + FreePort.take())))
                .isInstanceOf(ServiceStartException.class)
                .hasMessageContainingAll("TIDINGS_BROKER_URI is set", "TIDINGS_BROKER_TYPE");
    }

    @Test
    void a_service_on_kafka_asks_for_its_servers() {
        assertThatThrownBy(() -> UserService.SERVICE.start(Map.of("tidings.broker.type", "kafka")))
                .isInstanceOf(ServiceStartException.class)
                .hasMessageContaining("SPRING_KAFKA_BOOTSTRAP_SERVERS")
                .hasMessageNotContaining("TIDINGS_BROKER_URI");
    }

    private static void goAway(AutoCloseable part) throws Exception {
        part.close();
    }

    static EmbeddedDatabase database(Path directory) {
        return EmbeddedDatabase.at(directory.resolve("database"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    static ShopService.Running start(
            ShopService service, EmbeddedBroker broker, EmbeddedDatabase database, Map<String, String> more) {
        var settings = new TreeMap<>(more);
        settings.put("server.port", "0");
        settings.put("tidings.broker.uri", broker.uri().toString());
        settings.put("tidings.database.url", database.jdbcUrl());
        settings.put("tidings.database.user", database.user());
        settings.put("tidings.database.password", database.password());
        return service.start(settings);
    }

    private static void assertUnavailable(Http.Answer answer) {
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.header("Retry-After")).isNotEmpty();
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
    }

    /** Binds a durable queue to all events of user-service. */
    private static void bindAudit(EmbeddedBroker broker) throws Exception {
        try (var connection = PlainConnection.open(broker.uri(), "audit");
                var channel = connection.createChannel()) {
            channel.queueDeclare(AUDIT, true, false, false, null);
            channel.queueBind(AUDIT, "user.events", "#");
        }
    }

    private static long audited(URI broker) throws Exception {
        try (var connection = PlainConnection.open(broker, "audit");
                var channel = connection.createChannel()) {
            return channel.messageCount(AUDIT);
        }
    }

    private static List<String> names(URI users) throws Exception {
        return Http.get(users).json().path("users").findValuesAsString("name");
    }

    private static String newUser(String name) {
        return "{\"email\":\"" + UUID.randomUUID() + "@example.org\",\"name\":\"" + name + "\"}";
    }
}
