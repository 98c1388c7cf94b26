package dev.tidings.spring.internal.kafka;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.spring.internal.properties.Containers;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.properties.TidingsProperties.TopologyMode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** The properties of the three kinds of Kafka clients. A {@code KafkaConnectionDetails} bean wins over properties. */
record KafkaSettings(Map<String, Object> producer, Map<String, Object> consumer, Map<String, Object> admin) {
    static final String SERVERS = "bootstrap.servers";
    static final String PROTOCOL = "security.protocol";

    /** Returns a new builder with all settings of the application. */
    static KafkaBroker.Builder builder(TidingsProperties properties, ApplicationContext context) {
        var clients = of(context);
        var settings = properties.broker();
        var service = context.getEnvironment().getProperty("spring.application.name");
        if (!StringUtils.hasText(service)) service = requireNonNullElse(properties.source(), "tidings");
        return KafkaBroker.builder(String.valueOf(clients.admin.get(SERVERS)), service)
                .producer(clients.producer)
                .consumer(clients.consumer)
                .admin(clients.admin)
                .prefix(settings.kafka().prefix())
                .partitions(settings.kafka().partitions())
                .compactedTopics(settings.kafka().compactedTopics().toArray(String[]::new))
                .createTopics(settings.topology() == TopologyMode.DECLARE);
    }

    static KafkaSettings of(ApplicationContext context) {
        var properties = new SpringKafkaProperties(context);
        var settings = new KafkaSettings(properties.producer(), properties.consumer(), properties.admin());
        var details = KafkaDetails.find(context);
        if (details != null) {
            settings.producer.putAll(details.of("getProducer"));
            settings.consumer.putAll(details.of("getConsumer"));
            settings.admin.putAll(details.of("getAdmin"));
        }
        settings.share(SERVERS, SERVERS);
        settings.requireOneCluster();
        settings.share(PROTOCOL, PROTOCOL);
        settings.share("sasl.jaas.config", "sasl.");
        settings.share("ssl.", "ssl.");
        return settings;
    }

    private List<Map<String, Object>> clients() {
        return List.of(producer, consumer, admin);
    }

    /**
     * Copies a group of properties from the first client that has the marker to each client that lacks it. Many
     * applications configure only their producer or their consumer, but Tidings always needs all three clients.
     *
     * @param marker a prefix of names, as is {@code group}
     */
    private void share(String marker, String group) {
        var source =
                clients().stream().filter(each -> has(each, marker)).findFirst().orElse(Map.of());
        for (var client : clients()) {
            if (has(client, marker)) continue;
            source.forEach((name, value) -> {
                if (name.startsWith(group)) client.putIfAbsent(name, value);
            });
        }
    }

    private static boolean has(Map<String, Object> client, String prefix) {
        return client.keySet().stream().anyMatch(name -> name.startsWith(prefix));
    }

    private void requireOneCluster() {
        var key = "spring.kafka.bootstrap-servers";
        if (!admin.containsKey(SERVERS))
            throw InvalidPropertyException.notSet(
                    key,
                    "Set it to nodes of the cluster, such as localhost:9092. The environment variable is"
                            + " SPRING_KAFKA_BOOTSTRAP_SERVERS." + Containers.advice("kafka"));
        if (Collections.disjoint(serversOf(producer), serversOf(consumer)))
            throw new InvalidPropertyException(
                    key,
                    "differs for the producer and the consumer, but Tidings works with one cluster",
                    "Give both the same servers. Or define a Broker bean with KafkaBroker.builder.");
        // Boot has no property for the servers of the admin client alone.
        if (Collections.disjoint(serversOf(producer), serversOf(admin)))
            admin.put(SERVERS, String.join(",", serversOf(producer)));
    }

    private static List<String> serversOf(Map<String, Object> client) {
        return List.of(StringUtils.tokenizeToStringArray(String.valueOf(client.get(SERVERS)), ","));
    }

    /** Hides the credentials. */
    @Override
    public String toString() {
        return "KafkaSettings[" + admin.get(SERVERS) + "]";
    }
}
