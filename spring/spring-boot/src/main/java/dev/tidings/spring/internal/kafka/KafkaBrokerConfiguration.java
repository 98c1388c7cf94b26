package dev.tidings.spring.internal.kafka;

import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.properties.ForwardProperties;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Kafka, if {@code tidings.broker.type} asks for it and the application defines no broker. This class must load without
 * {@code tidings-kafka}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "tidings.broker.type", havingValue = "kafka")
public class KafkaBrokerConfiguration {
    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, ApplicationContext context) {
        requireAdapter("tidings.broker.type", "is kafka", context);
        var settings = properties.broker();
        refuse("uri", StringUtils.hasText(settings.uri()), "spring.kafka.bootstrap-servers");
        refuse("ssl-bundle", StringUtils.hasText(settings.sslBundle()), "spring.kafka.ssl.bundle");
        refuse("existing-queues", !settings.existingQueues().isEmpty(), "tidings.broker.topology=verify");
        refuse("existing-exchanges", !settings.existingExchanges().isEmpty(), "tidings.broker.topology=verify");
        refuse("priority", settings.priority() != null, "no priorities");
        var environment = context.getEnvironment();
        refuse(
                "confirm-timeout",
                environment.containsProperty("tidings.broker.confirm-timeout"),
                "the producer's delivery.timeout.ms");
        refuse(
                "max-in-flight",
                environment.containsProperty("tidings.broker.max-in-flight"),
                "spring.kafka.producer.buffer-memory");
        return KafkaSettings.builder(properties, context).build();
    }

    /** Returns a client for the forwarders of a service on another transport. */
    public static Broker ofSink(TidingsProperties properties, ApplicationContext context) {
        requireAdapter(ForwardProperties.KEY, "has an entry to kafka", context);
        return KafkaSettings.builder(properties, context).build();
    }

    static void requireAdapter(String key, String value, ApplicationContext context) {
        if (!ClassUtils.isPresent("dev.tidings.kafka.KafkaBroker", context.getClassLoader()))
            throw new InvalidPropertyException(
                    key,
                    value + ", but the adapter for Kafka is missing",
                    "Add the dependency dev.tidings:tidings-kafka.");
    }

    private static void refuse(String key, boolean isSet, String counterpart) {
        if (isSet)
            throw new InvalidPropertyException(
                    "tidings.broker." + key,
                    "is a setting for RabbitMQ, but tidings.broker.type is kafka",
                    "Remove it. Kafka has " + counterpart + ".");
    }
}
