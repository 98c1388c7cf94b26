package dev.tidings.spring.internal.rabbitmq;

import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.spring.internal.properties.ForwardProperties;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.Starters;
import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The broker of {@code tidings.broker.*} or {@code spring.rabbitmq.*}, unless the application defines its own. This class must load without {@code tidings-rabbitmq}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "tidings.broker.type", havingValue = "rabbitmq", matchIfMissing = true)
public class RabbitBrokerConfiguration {

    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, EventClasses events, ApplicationContext context) {
        Starters.requireChoice(context.getEnvironment());
        if (!TidingsProperties.Broker.hasAmqpClient())
            throw new InvalidPropertyException(
                    "tidings.broker.type",
                    "is not postgres or kafka, and the client for RabbitMQ is missing",
                    "Set it to postgres or kafka, or add the dependency com.rabbitmq:amqp-client."
                            + " dev.tidings:tidings-spring-boot-starter-rabbitmq brings it, and the adapter.");
        return RabbitSettings.broker(properties, events, context);
    }

    /** Returns a client for the forwarders of a service on another transport. */
    public static Broker ofSink(TidingsProperties properties, ApplicationContext context) {
        if (!TidingsProperties.Broker.hasAmqpClient())
            throw new InvalidPropertyException(
                    ForwardProperties.KEY,
                    "has an entry to rabbitmq, but the adapter for RabbitMQ or its client is missing",
                    "Add the dependencies dev.tidings:tidings-rabbitmq and com.rabbitmq:amqp-client.");
        return RabbitSettings.ofSink(properties, context);
    }
}
