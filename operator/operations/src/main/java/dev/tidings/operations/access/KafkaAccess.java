package dev.tidings.operations.access;

import static dev.tidings.operations.access.EnvironmentVariables.KAFKA_CONFIG;
import static dev.tidings.operations.access.EnvironmentVariables.KAFKA_PREFIX;
import static dev.tidings.operations.access.EnvironmentVariables.KAFKA_SERVERS;
import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.operations.Service;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The address of a Kafka cluster, with the properties of its clients. It needs {@code tidings-kafka}, which is optional. */
public final class KafkaAccess {
    private static final String OR_DATABASE =
            " For a service that works without the shared topic, set " + EnvironmentVariables.DATABASE_URL + ".";

    private final KafkaOperations.Source source;
    private final Supplier<List<Service>> services;

    private KafkaAccess(KafkaOperations.Source source, Supplier<List<Service>> services) {
        this.source = source;
        this.services = services;
    }

    /** Does not connect. Its errors repeat no value, because a secret may be in the wrong variable. */
    public static KafkaAccess of(EnvironmentVariables environment) throws UnreachableException {
        var servers = Objects.requireNonNullElse(environment.kafkaServers(), "");
        if (!Stream.of(servers.split(",", -1))
                .allMatch(each -> each.strip().matches("(\\w+://)?([\\w.-]+|\\[[\\w:.%]+]):\\d{1,5}")))
            throw new UnreachableException(
                    KAFKA_SERVERS,
                    "cannot be read",
                    "Write host:port, with commas between several. Credentials belong in the file of " + KAFKA_CONFIG
                            + ".");
        try {
            var builder = KafkaBroker.builder(servers, "tidings-operator")
                    .properties(propertiesIn(environment.kafkaConfig()));
            var prefix = environment.kafkaPrefix();
            if (prefix != null) builder.prefix(prefix);
            return requireNonNull(of(builder.build()));
        } catch (ConfigurationException e) {
            throw new UnreachableException("Kafka " + servers, "a setting is wrong", String.valueOf(e.getMessage()));
        }
    }

    /** Returns the access with the settings of an application's broker; null if it is not Kafka. */
    public static @Nullable KafkaAccess of(Broker broker) {
        // The host is the client itself, also behind a wrapper.
        return broker.admin().host() instanceof KafkaOperations.Source source
                ? new KafkaAccess(source, List::of)
                : null;
    }

    /** Reads the file in the encoding of Kafka's own tools, so that one file serves both. */
    private static Map<String, String> propertiesIn(@Nullable String file) throws UnreachableException {
        if (file == null) return Map.of();
        var properties = new Properties();
        try (var in = Files.newInputStream(Path.of(file))) {
            properties.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw new UnreachableException(
                    KAFKA_CONFIG,
                    "its file cannot be read (" + e.getClass().getSimpleName() + ")",
                    "Name a readable file with the properties of a Kafka client.");
        }
        if (!properties.stringPropertyNames().stream().allMatch(name -> name.matches("\\p{Graph}*")))
            throw new UnreachableException(
                    KAFKA_CONFIG,
                    "its file has a name that is not ASCII, so Kafka would ignore that setting",
                    "Save the file as ASCII, without a byte order mark.");
        properties.remove("bootstrap.servers"); // the operator has named the cluster
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }

    /** Also finds the queues of these services if only their databases know them. */
    public KafkaAccess with(Supplier<List<Service>> services) {
        return new KafkaAccess(source, services);
    }

    public String address() {
        return "Kafka " + source.servers();
    }

    /** Returns new operations, which connect at their first call. The caller closes them. */
    public KafkaOperations open() {
        return source.operations(() -> services.get().stream()
                .map(each -> PostgresStore.of(each.database(), each.store().schema())
                        .parts()
                        .notes())
                .toList());
    }

    /** Connects for changes of queues. */
    public QueueSession queues() throws UnreachableException {
        var operations = open();
        try {
            return new QueueSession("kafka", List.of(operations.queueAdmin()), operations::close);
        } catch (KafkaOperations.Failure e) {
            operations.close();
            throw explain(e);
        }
    }

    /** Connects for one call. */
    public <T> T once(Function<KafkaOperations, T> call) throws UnreachableException {
        try (var operations = open()) {
            return call.apply(operations);
        } catch (KafkaOperations.Failure e) {
            throw explain(e);
        }
    }

    /** Adds the address and the remedy to a failure. */
    public UnreachableException explain(KafkaOperations.Failure failure) {
        var remedy = switch (failure.kind()) {
            case CONNECTION ->
                "Start Kafka, or correct " + KAFKA_SERVERS + ". For TLS and SASL, check the file of " + KAFKA_CONFIG
                        + ".";
            case RIGHTS -> "Grant the user the rights that docs/operations/kafka.md lists." + OR_DATABASE;
            case PREFIX ->
                "Start a service on this cluster, or set " + KAFKA_PREFIX + " to the prefix of the services."
                        + OR_DATABASE;
        };
        return new UnreachableException(address(), String.valueOf(failure.getMessage()), remedy);
    }
}
