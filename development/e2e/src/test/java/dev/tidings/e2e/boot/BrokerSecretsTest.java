package dev.tidings.e2e.boot;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.MessageProperties;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.rabbitmq.RabbitCredentials;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Logins at a RabbitMQ that demands a certificate of each client. Of these, only {@code known} names a user. */
@Tag("rabbitmq")
@Tag("release-large")
class BrokerSecretsTest {

    private static final String DEFINITIONS = """
            {"vhosts": [{"name": "shop"}],
             "users": [{"name": "known", "password_hash": "", "tags": ""},
                       {"name": "rotating", "password": "s3cret-1", "tags": ""},
                       {"name": "steady", "password": "s3cret@/#", "tags": ""}],
             "permissions": [{"user": "known", "vhost": "shop", "configure": ".*", "write": ".*", "read": ".*"},
                             {"user": "rotating", "vhost": "shop", "configure": ".*", "write": ".*", "read": ".*"},
                             {"user": "steady", "vhost": "shop", "configure": ".*", "write": ".*", "read": ".*"}]}""";

    @TempDir
    static Path directory;

    private static Authority authority;
    private static RabbitNode node;
    private static int port;

    private final Logger tidings = (Logger) LoggerFactory.getLogger("dev.tidings");
    private final LogLines log = new LogLines();

    @BeforeAll
    static void startNode() throws Exception {
        authority = new Authority(directory, "localhost", "known", "unknown");
        port = FreePort.take();
        node = RabbitNode.builder()
                .plugins("rabbitmq_auth_mechanism_ssl")
                .config(
                        "listeners.ssl.1 = 127.0.0.1:" + port,
                        "ssl_options.cacertfile = " + authority.certificate("authority"),
                        "ssl_options.certfile = " + authority.certificate("localhost"),
                        "ssl_options.keyfile = " + authority.key("localhost"),
                        "ssl_options.verify = verify_peer",
                        "ssl_options.fail_if_no_peer_cert = true",
                        "ssl_cert_login_from = common_name",
                        "auth_mechanisms.1 = PLAIN",
                        "auth_mechanisms.2 = EXTERNAL",
                        "load_definitions = " + Files.writeString(directory.resolve("users.json"), DEFINITIONS))
                .start();
    }

    @AfterAll
    static void endNode() {
        node.close();
    }

    @BeforeEach
    void readTheLog() {
        log.start();
        tidings.addAppender(log);
        tidings.setLevel(Level.DEBUG);
    }

    @AfterEach
    void the_log_has_no_secret() {
        tidings.setLevel(null);
        tidings.detachAppender(log);
        assertThat(log.lines).isNotEmpty().noneMatch(line -> line.contains("s3cret"));
    }

    @Test
    void after_a_change_of_the_password_the_next_connection_uses_the_new_one() throws Exception {
        var passwordFile = Files.writeString(directory.resolve("password"), "s3cret-1");
        var properties = springRabbit("localhost", "rotating", "s3cret-1");
        try (var plain = withPasswordFrom(passwordFile, URI.create("amqp://127.0.0.1:" + node.port() + "/shop"));
                var application = started(properties)) {
            plain.start();
            var brokers = List.of(plain, application.getBean(Broker.class));
            brokers.forEach(BrokerSecretsTest::publishes);

            node.ctl("change_password", "rotating", "s3cret-2");
            node.ctl("close_all_connections", "--vhost", "shop", "rotation");
            for (var broker : brokers) assertThat(refusal(broker).reason()).isEqualTo("user or password refused");
            Files.writeString(passwordFile, "s3cret-2");
            properties.put("spring.rabbitmq.password", "s3cret-2");

            brokers.forEach(BrokerSecretsTest::publishes);
            for (var broker : brokers) await().until(() -> broker.conditions().isEmpty());
        }
    }

    @Test
    @Tag("sample")
    void a_certificate_logs_in_once_it_names_a_user() throws Exception {
        var current = new AtomicReference<>(authority.bundle("unknown").createSslContext());
        try (var broker =
                RabbitBroker.builder(byCertificate()).sslContexts(current::get).build()) {
            broker.start();
            var refusal = refusal(broker);
            assertThat(refusal.reason()).isEqualTo("login by certificate refused");
            assertThat(refusal.remedy()).contains("create the user that it names");

            current.set(authority.bundle("known").createSslContext());

            publishes(broker);
        }
    }

    @Test
    void a_bundle_that_boot_reloads_serves_the_next_connection() throws Exception {
        var watched = Files.createDirectory(directory.resolve("watched"));
        var certificate = Files.copy(authority.certificate("unknown"), watched.resolve("client.crt"));
        var key = Files.copy(authority.key("unknown"), watched.resolve("client.key"));
        var properties = pemBundle(certificate, key);
        properties.put("spring.ssl.bundle.pem.rabbit.reload-on-update", "true");
        properties.put("spring.ssl.bundle.watch.file.quiet-period", "200ms");
        properties.put("tidings.broker.uri", byCertificate().toString());
        properties.put("tidings.broker.ssl-bundle", "rabbit");
        try (var application = started(properties)) {
            var broker = application.getBean(Broker.class);
            assertThat(refusal(broker).reason()).isEqualTo("login by certificate refused");

            Files.copy(authority.certificate("known"), certificate, REPLACE_EXISTING);
            Files.copy(authority.key("known"), key, REPLACE_EXISTING);

            publishes(broker);
        }
    }

    @Test
    void the_stores_of_spring_rabbitmq_ssl_work_without_a_bundle() throws Exception {
        var store = "file:" + authority.storeFile("known");
        try (var application = started(Map.of(
                "spring.rabbitmq.addresses",
                "amqps://localhost:" + port + "/shop",
                "spring.rabbitmq.username",
                "steady",
                "spring.rabbitmq.password",
                "s3cret@/#",
                "spring.rabbitmq.ssl.key-store",
                store,
                "spring.rabbitmq.ssl.key-store-password",
                Authority.PASSWORD,
                "spring.rabbitmq.ssl.trust-store",
                store,
                "spring.rabbitmq.ssl.trust-store-password",
                Authority.PASSWORD))) {
            publishes(application.getBean(Broker.class));
        }
    }

    @Test
    @Tag("sample")
    void the_host_name_is_checked_even_if_the_properties_turn_that_off() throws Exception {
        var properties = springRabbit("127.0.0.1", "steady", "s3cret@/#");
        properties.put("spring.rabbitmq.ssl.verify-hostname", "false");
        try (var application = started(properties)) {
            assertThat(refusal(application.getBean(Broker.class)).reason()).contains("subject alternative names");
            assertThat(log.lines).anyMatch(line -> line.contains("It ignores spring.rabbitmq.ssl.verify-hostname"));
        }
    }

    // snippet: rotating-password
    static Broker withPasswordFrom(Path file, URI uri) {
        return RabbitBroker.builder(uri)
                .credentials(() -> {
                    try {
                        return new RabbitCredentials(
                                "rotating", Files.readString(file).strip());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .build();
    }
    // end

    private static URI byCertificate() {
        return URI.create("amqps://localhost:" + port + "/shop?auth_mechanism=external");
    }

    private static Map<String, Object> springRabbit(String host, String user, String password) throws Exception {
        var properties = pemBundle(authority.certificate("unknown"), authority.key("unknown"));
        properties.putAll(Map.of(
                "spring.rabbitmq.host", host,
                "spring.rabbitmq.port", port,
                "spring.rabbitmq.virtual-host", "shop",
                "spring.rabbitmq.username", user,
                "spring.rabbitmq.password", password,
                "spring.rabbitmq.ssl.bundle", "rabbit"));
        return properties;
    }

    private static Map<String, Object> pemBundle(Path certificate, Path key) throws Exception {
        return new ConcurrentHashMap<>(Map.of(
                "spring.ssl.bundle.pem.rabbit.keystore.certificate", "file:" + certificate,
                "spring.ssl.bundle.pem.rabbit.keystore.private-key", "file:" + key,
                "spring.ssl.bundle.pem.rabbit.truststore.certificate", "file:" + authority.certificate("authority")));
    }

    /** The application sees later changes of the map. */
    private static ConfigurableApplicationContext started(Map<String, Object> properties) {
        var context = new AnnotationConfigApplicationContext();
        var sources = context.getEnvironment().getPropertySources();
        sources.addFirst(new MapPropertySource("changing", properties));
        sources.addFirst(new MapPropertySource(
                "fixed", Map.of("spring.application.name", "secrets", "tidings.start-timeout", "0s")));
        context.register(SslAutoConfiguration.class, TidingsAutoConfiguration.class);
        context.refresh();
        return context;
    }

    private static BrokerCondition refusal(Broker broker) {
        return await().until(broker::conditions, conditions -> !conditions.isEmpty())
                .getFirst();
    }

    /** The broker returns the message, which proves a login with the right to publish. */
    private static void publishes(Broker broker) {
        await().until(() -> broker.status() instanceof BrokerStatus.Connected
                && broker.publish(
                                        new OutgoingMessage(
                                                "",
                                                "nowhere",
                                                MessageProperties.none().messageId("probe"),
                                                new byte[0]),
                                        null,
                                        true)
                                .toCompletableFuture()
                                .get()
                        instanceof PublishOutcome.Unroutable);
    }
}
