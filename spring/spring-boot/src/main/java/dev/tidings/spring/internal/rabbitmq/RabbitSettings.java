package dev.tidings.spring.internal.rabbitmq;

import dev.tidings.rabbitmq.TopologyMode;
import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.spring.internal.properties.ClassPath;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** Applies the application's properties to the adapter for RabbitMQ. */
final class RabbitSettings {

    private RabbitSettings() {}

    /** The other transports refuse {@code tidings.broker.uri}, so the error must not ask for it. */
    static Broker ofSink(TidingsProperties properties, ApplicationContext context) {
        if (!BrokerLogin.hasOtherBroker(context)
                && !StringUtils.hasText(properties.broker().uri()))
            throw InvalidPropertyException.notSet(
                    "spring.rabbitmq.host",
                    "Set it to the RabbitMQ to which tidings.forward sends, with a user and a password.");
        return client(properties, context);
    }

    private static Broker client(TidingsProperties properties, ApplicationContext context) {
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
        return builder.build();
    }

    static Broker broker(TidingsProperties properties, EventClasses events, ApplicationContext context) {
        var settings = properties.broker();
        var broker = client(properties, context);
        // In a service that has not moved, a forgotten bean could contradict the queues of Tidings.
        boolean hasMoved = !settings.existingQueues().isEmpty()
                || !settings.existingExchanges().isEmpty()
                || !events.all().isEmpty();
        return hasMoved && ClassPath.has("org.springframework.amqp.rabbit.core.RabbitAdmin")
                ? KeptDeclarations.before(broker, context, !StringUtils.hasText(settings.uri()))
                : broker;
    }
}
