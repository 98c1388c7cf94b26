package dev.tidings.spring.internal.bridge;

import dev.tidings.Sink;
import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.kafka.KafkaBrokerConfiguration;
import dev.tidings.spring.internal.properties.ForwardProperties;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.properties.TidingsProperties.BrokerType;
import dev.tidings.spring.internal.rabbitmq.RabbitBrokerConfiguration;
import java.util.EnumMap;
import java.util.Locale;
import org.springframework.context.ApplicationContext;

/** The sinks of {@code tidings.forward}. The test support replaces this bean, so that no test reaches a real broker. */
public interface BrokerSinks {

    Sink to(BrokerType type);

    /** Returns sinks with one client for each broker. Not thread-safe. */
    static BrokerSinks of(TidingsProperties properties, ApplicationContext context) {
        var sinks = new EnumMap<BrokerType, Sink>(BrokerType.class);
        return type -> sinks.computeIfAbsent(type, any -> Sink.to(brokerOf(type, properties, context)));
    }

    private static Broker brokerOf(BrokerType type, TidingsProperties properties, ApplicationContext context) {
        var name = type.name().toLowerCase(Locale.ROOT);
        if (type == properties.broker().type() && context.containsBean("tidingsBroker"))
            throw new InvalidPropertyException(
                    ForwardProperties.KEY,
                    "has an entry to " + name + ", which is this service's own transport and has all events already",
                    "Remove the entry, or set tidings.broker.type to postgres. For a second cluster, define a Subscription"
                            + " bean with Sink.to(…).");
        return switch (type) {
            case KAFKA -> KafkaBrokerConfiguration.ofSink(properties, context);
            case RABBITMQ -> RabbitBrokerConfiguration.ofSink(properties, context);
            case POSTGRES ->
                throw new InvalidPropertyException(
                        ForwardProperties.KEY, "has an entry to postgres", "Set to: kafka or to: rabbitmq.");
        };
    }
}
