package dev.tidings.e2e.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A project on one version of Spring Boot.
 *
 * @param details the package of {@code RabbitConnectionDetails} or {@code KafkaConnectionDetails}
 * @param dependencies those whose names differ between the versions, as {@code group:artifact[:version]}
 */
record Boot(String name, String version, String details, List<String> dependencies) {

    private static final String STARTER = "org.springframework.boot:spring-boot-starter-";

    static final Boot V3_5 = new Boot(
            "3.5",
            "3.5.16",
            "org.springframework.boot.autoconfigure.amqp",
            List.of(STARTER + "web", STARTER + "amqp", "org.flywaydb:flyway-core"));

    /** Not 4.0.11 and 4.1.4: their modules for tracing were not available. */
    static final List<Boot> SUPPORTED = List.of(
            V3_5, four("4.0", "4.0.10", "amqp"), four("4.1", "4.1.3", "amqp"), four("4.2", "4.2.1", "rabbitmq"));

    /** Each version beside Spring Kafka, and the oldest also without it. */
    static final List<Boot> ON_KAFKA = Stream.concat(
                    Stream.of(V3_5.onKafka("kafka-alone")),
                    SUPPORTED.stream()
                            .map(boot -> boot.onKafka(
                                    "kafka",
                                    boot.equals(V3_5) ? "org.springframework.kafka:spring-kafka" : STARTER + "kafka")))
            .toList();

    /** Has the annotations of Spring Boot 3.5.0. */
    static final Boot OLD_ANNOTATIONS = new Boot(
            "old-annotations",
            V3_5.version(),
            V3_5.details(),
            List.of(STARTER + "web", "com.fasterxml.jackson.core:jackson-annotations:2.19.0"));

    private static Boot four(String name, String version, String rabbit) {
        return new Boot(
                name,
                version,
                "org.springframework.boot." + rabbit + ".autoconfigure",
                List.of(
                        STARTER + "webmvc",
                        STARTER + rabbit,
                        STARTER + "flyway",
                        "org.springframework.boot:spring-boot-micrometer-tracing-opentelemetry"));
    }

    private Boot onKafka(String variant, String... more) {
        var all = new ArrayList<>(dependencies);
        all.removeAll(List.of(STARTER + "amqp", STARTER + "rabbitmq"));
        all.add("dev.tidings:tidings-kafka:@tidings@");
        all.addAll(List.of(more));
        return new Boot(name + "-" + variant, version, details.replaceFirst("amqp|rabbitmq", "kafka"), all);
    }

    boolean isOnKafka() {
        return details.contains("kafka");
    }

    @Override
    public String toString() {
        return "Spring Boot " + version + " (" + name + ")";
    }
}
