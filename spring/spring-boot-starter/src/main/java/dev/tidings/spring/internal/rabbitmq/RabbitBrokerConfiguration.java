package dev.tidings.spring.internal.rabbitmq;

import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.spring.internal.properties.ClassPath;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;

/** The broker of {@code tidings.broker.*} or {@code spring.rabbitmq.*}, unless the application defines its own. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "tidings.broker.type", havingValue = "rabbitmq", matchIfMissing = true)
public class RabbitBrokerConfiguration {

    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, EventClasses events, ApplicationContext context) {
        if (!TidingsProperties.Broker.hasAmqpClient())
            throw new InvalidPropertyException(
                    "tidings.broker.type",
                    "is not postgres or kafka, and the client for RabbitMQ is missing",
                    "Set it to postgres or kafka, or add the dependency com.rabbitmq:amqp-client.");
        var settings = properties.broker();
        var builder = BrokerLogin.of(settings, context)
                .builder()
                .connectionName(context.getEnvironment().getProperty("spring.application.name", "tidings"))
                .topology(settings.topology())
                .existingQueues(settings.existingQueues().toArray(String[]::new))
                .existingExchanges(settings.existingExchanges().toArray(String[]::new))
                .confirmTimeout(settings.confirmTimeout())
                .maxInFlight(settings.maxInFlight());
        var priority = settings.priority();
        if (priority != null) builder.priority(priority);
        var broker = builder.build();
        // In a service that has not moved, a forgotten bean could contradict the queues of Tidings.
        boolean hasMoved = !settings.existingQueues().isEmpty()
                || !settings.existingExchanges().isEmpty()
                || !events.all().isEmpty();
        return hasMoved && ClassPath.has("org.springframework.amqp.rabbit.core.RabbitAdmin")
                ? KeptDeclarations.before(broker, context, !StringUtils.hasText(settings.uri()))
                : broker;
    }
}
