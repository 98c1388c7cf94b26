package dev.tidings.spring.internal.rabbitmq;

import dev.tidings.rabbitmq.TopologyMode;
import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.spring.internal.properties.ClassPath;
import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** Applies the application's properties to the adapter for RabbitMQ. */
final class RabbitSettings {

    private RabbitSettings() {}

    static Broker broker(TidingsProperties properties, EventClasses events, ApplicationContext context) {
        var settings = properties.broker();
        var builder = BrokerLogin.of(settings, context)
                .builder()
                .connectionName(context.getEnvironment().getProperty("spring.application.name", "tidings"))
                .topology(TopologyMode.valueOf(settings.topology().name()))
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
