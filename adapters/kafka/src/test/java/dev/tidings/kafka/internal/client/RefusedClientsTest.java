package dev.tidings.kafka.internal.client;

import static dev.tidings.fixtures.QueueAdminContract.publish;
import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BrokerStatus;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka refuses one client for a while. Its connections must log in again every 5 s, as with a short-lived token. */
@Tag("faults")
class RefusedClientsTest {
    private static final int PORT = FreePort.take();
    private static final String MODULE = PlainLoginModule.class.getName() + " required";
    private static final Set<String> REFUSED_ROLES = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger REFUSALS = new AtomicInteger();
    private static final KafkaCluster CLUSTER = KafkaCluster.at(
                    Path.of("target", "kafka-" + UUID.randomUUID()), FreePort::take)
            .proxied(0, "LOGIN", PORT, PORT)
            .settings(id -> Map.of(
                    "listener.security.protocol.map", "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT",
                    "sasl.enabled.mechanisms", "PLAIN",
                    "listener.name.login.plain.sasl.jaas.config", MODULE + " user_root=right user_guest=right;",
                    "connections.max.reauth.ms", "5000",
                    "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "super.users", "User:ANONYMOUS;User:root"))
            .start();

    private final Names names = Names.fresh();
    private final Received received = Received.unsettled();

    @AfterEach
    void admit() {
        REFUSED_ROLES.clear();
        REFUSALS.set(0);
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void a_producer_whose_first_login_is_refused_says_so_and_recovers() {
        declareEarlier();
        REFUSED_ROLES.add("producer");
        try (var broker = brokerOf("root", Map.of())) {
            declared(broker, names.topology());
            eventually().until(() -> !isConfirmed(broker, "early") && REFUSALS.get() > 2);
            var meanwhile = broker.status();
            admit();

            eventually().until(() -> broker.status() instanceof BrokerStatus.Connected);
            eventually().until(() -> isConfirmed(broker, "late"));
            assertThat(meanwhile)
                    .isInstanceOf(BrokerStatus.Disconnected.class)
                    .asString()
                    .contains("Authentication failed");
            assertThat(broker.conditions()).isEmpty();
        }
    }

    /** The producer's first record is a binding. */
    @Tag("release-large")
    @ParameterizedTest
    @ValueSource(strings = {"producer", "admin", "bindings", "queue"})
    void a_start_goes_on_after_a_refused_login(String role) {
        REFUSED_ROLES.add(role);
        try (var broker = brokerOf("root", Map.of())) {
            broker.declare(names.topology());
            broker.consume(names.queue(), 10, received.andThen(Delivery::ack));

            reportsAndRecovers(broker);
        }
    }

    @Tag("release-large")
    @ParameterizedTest
    @CsvSource({"producer, classic", "admin, classic", "bindings, classic", "queue, classic", "queue, consumer"})
    void a_running_client_goes_on_after_a_refused_login(String role, String protocol) {
        try (var broker = brokerOf("root", Map.of("group.protocol", protocol, "request.timeout.ms", 3_000))) {
            declared(broker, names.topology());
            broker.consume(names.queue(), 10, received.andThen(Delivery::ack));
            eventually()
                    .until(() ->
                            isConfirmed(broker, "early") && !received.texts().isEmpty());
            REFUSED_ROLES.add(role);

            reportsAndRecovers(broker);
        }
    }

    @Test
    void the_error_names_the_right_for_idempotent_writes_and_the_grant_takes_effect() {
        declareEarlier();
        grantOnTopics(AclOperation.READ);
        try (var broker = brokerOf("guest", Map.of())) {
            eventually()
                    .untilAsserted(() -> assertThat(publish(broker, "early"))
                            .isInstanceOf(PublishOutcome.Refused.class)
                            .asString()
                            .contains("IdempotentWrite"));
            grantOnTopics(AclOperation.WRITE);

            eventually().until(() -> isConfirmed(broker, "late"));
        }
    }

    private void reportsAndRecovers(Broker broker) {
        eventually().untilAsserted(() -> {
            publish(broker, "meanwhile");
            assertThat(broker.conditions()).asString().contains("Authentication failed");
        });
        eventually().until(() -> REFUSALS.get() > 1);
        admit();
        eventually().until(() -> isConfirmed(broker, "late"));
        eventually()
                .until(() ->
                        received.texts().contains("late") && broker.conditions().isEmpty());
    }

    private void declareEarlier() {
        try (var earlier = brokerOf("root", Map.of())) {
            declared(earlier, names.topology());
        }
    }

    private static void grantOnTopics(AclOperation operation) {
        var right = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                new AccessControlEntry("User:guest", "*", operation, AclPermissionType.ALLOW));
        try (var admin = Admin.create(Map.of("bootstrap.servers", CLUSTER.bootstrapServers()))) {
            Calls.answer(admin.createAcls(List.of(right)).all());
        }
    }

    private boolean isConfirmed(Broker broker, String text) {
        return publish(broker, text) instanceof PublishOutcome.Confirmed;
    }

    private PublishOutcome publish(Broker broker, String text) {
        return broker.publish(names.message(text), null, true)
                .toCompletableFuture()
                .join();
    }

    private static Broker brokerOf(String user, Map<String, Object> more) {
        var broker = KafkaBroker.builder("127.0.0.1:" + PORT, user)
                .partitions(1)
                .properties(Map.of(
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        MODULE + ";",
                        "sasl.client.callback.handler.class",
                        Passwords.class))
                .properties(more)
                .build();
        broker.start();
        return broker;
    }

    /** Takes the user and the role from the client's id. */
    public static final class Passwords implements AuthenticateCallbackHandler {
        private String client = "";

        @Override
        public void configure(Map<String, ?> properties, String mechanism, List<AppConfigurationEntry> entries) {
            client = String.valueOf(properties.get("client.id"));
        }

        @Override
        public void handle(Callback[] questions) {
            for (var question : questions) {
                if (question instanceof NameCallback name) name.setName(client.contains("guest") ? "guest" : "root");
                if (question instanceof PasswordCallback password)
                    password.setPassword(password().toCharArray());
            }
        }

        private String password() {
            if (REFUSED_ROLES.stream().noneMatch(client::contains)) return "right";
            return "wrong" + REFUSALS.incrementAndGet();
        }

        @Override
        public void close() {}
    }
}
