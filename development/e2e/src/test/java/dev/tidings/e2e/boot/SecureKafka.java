package dev.tidings.e2e.boot;

import static org.awaitility.Awaitility.await;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** One node with TLS, passwords and Kafka's authorizer, for all tests of this JVM. It ends with the JVM. */
public final class SecureKafka {
    /** Needs escapes in a JAAS entry. */
    static final String PASSWORD = "s3cret \"of\\ all;";

    /** The only user who has rights from the start. */
    public static final String ROOT = "root";

    static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";

    private static final List<String> USERS = List.of(
            ROOT, "modest", "writer", "reader", "leaver", "mover", "plain", "viewer", "grower", "host", "clerk");
    private static @Nullable SecureKafka shared;

    private final int port = FreePort.take();
    private final Authority authority;
    private final Path trustStore;
    private final String servers;
    private final Admin admin;

    private SecureKafka() throws Exception {
        var directory = Files.createDirectories(
                Path.of("target", "kafka-" + UUID.randomUUID()).toAbsolutePath());
        authority = new Authority(directory, "localhost", "stranger");
        trustStore = Files.copy(authority.storeFile("stranger"), directory.resolve("trusted.p12"));
        int plain = FreePort.take();
        int controller = FreePort.take();
        var others = "CLIENT://127.0.0.1:" + plain + ",CONTROLLER://127.0.0.1:" + controller;
        var logins = USERS.stream()
                .map(user -> " user_" + user + "=\"s3cret \\\"of\\\\ all;\"")
                .collect(Collectors.joining());
        var settings = Map.of(
                "listeners",
                others + ",SECURE://127.0.0.1:" + port,
                "advertised.listeners",
                others + ",SECURE://localhost:" + port,
                "listener.security.protocol.map",
                "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SASL_SSL",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.secure.plain.sasl.jaas.config",
                MODULE + " required" + logins + ";",
                "ssl.keystore.location",
                authority.storeFile("localhost").toString(),
                "ssl.keystore.password",
                Authority.PASSWORD,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS;User:" + ROOT);
        var cluster = KafkaCluster.at(directory, List.of(plain, controller).iterator()::next)
                .settings(id -> settings)
                .start();
        servers = cluster.bootstrapServers();
        admin = Admin.create(Map.of("bootstrap.servers", servers));
    }

    public static synchronized SecureKafka shared() throws Exception {
        if (shared == null) shared = new SecureKafka();
        return shared;
    }

    /** Returns the address for clients without a login, which have all rights. */
    String servers() {
        return servers;
    }

    int port() {
        return port;
    }

    Authority authority() {
        return authority;
    }

    /** Returns the Spring properties of an application that logs in as this user, and waits for that at its start. */
    public Map<String, Object> propertiesOf(String user) throws Exception {
        var properties = new HashMap<String, Object>();
        properties.put("tidings.broker.type", "kafka");
        properties.put("tidings.start-timeout", "2m");
        properties.put("tidings.fail-fast", "true");
        properties.put("spring.kafka.bootstrap-servers", "localhost:" + port);
        properties.put("spring.kafka.security.protocol", "SASL_SSL");
        properties.put("spring.kafka.ssl.bundle", "kafka");
        properties.put(
                "spring.ssl.bundle.pem.kafka.truststore.certificate", "file:" + authority.certificate("authority"));
        properties.put("spring.kafka.properties.sasl.mechanism", "PLAIN");
        properties.put("spring.kafka.jaas.enabled", "true");
        properties.put("spring.kafka.jaas.login-module", MODULE);
        properties.put("spring.kafka.jaas.options.username", user);
        properties.put("spring.kafka.jaas.options.password", PASSWORD);
        return properties;
    }

    public void create(String topic, int partitions, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(settings)))
                .all()
                .get();
        await().until(() -> admin.listTopics().names().get().contains(topic));
    }

    /** Returns a broker for this user, whose name is its prefix. */
    KafkaBroker.Builder brokerOf(String user) throws Exception {
        return KafkaBroker.builder("localhost:" + port, user).prefix(user).properties(loginOf(user));
    }

    /** Returns the settings of Kafka's own clients for this user. */
    public Map<String, Object> settingsOf(String user) throws Exception {
        var settings = new HashMap<String, Object>(loginOf(user));
        settings.put("bootstrap.servers", "localhost:" + port);
        return settings;
    }

    private Map<String, String> loginOf(String user) throws Exception {
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                MODULE + " required username=" + user + " password=\"s3cret \\\"of\\\\ all;\";",
                "ssl.truststore.location",
                trustStore.toString(),
                "ssl.truststore.password",
                Authority.PASSWORD);
    }

    void delete(String topic) throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
    }

    /** Deletes all topics, and so the offsets of all groups. */
    public void clear() throws Exception {
        admin.deleteTopics(admin.listTopics().names().get()).all().get();
        await().until(() -> admin.listTopics().names().get().isEmpty());
    }

    void revokeAll(String user) throws Exception {
        var rights = new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY, AclPermissionType.ANY));
        admin.deleteAcls(List.of(rights)).all().get();
        await().until(() -> admin.describeAcls(rights).values().get().isEmpty());
    }

    /** @param name a prefix if it ends with an asterisk */
    public void grant(String user, AclOperation operation, ResourceType type, String name) throws Exception {
        var right = new AclBinding(
                new ResourcePattern(
                        type, name.replace("*", ""), name.endsWith("*") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
        admin.createAcls(List.of(right)).all().get();
        await().until(() -> !admin.describeAcls(right.toFilter()).values().get().isEmpty());
    }
}
