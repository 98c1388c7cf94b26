package dev.tidings.spring;

import dev.tidings.spi.Broker;
import java.util.List;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The broker of {@code tidings.broker.*} or {@code spring.rabbitmq.*}, unless the application defines its own. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "tidings.broker.type", havingValue = "rabbitmq", matchIfMissing = true)
class RabbitBrokerConfiguration {

    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, ApplicationContext context) {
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
        return builder.build();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RabbitAdmin.class)
    static class BesideSpringAmqp {

        /** Acts only in a service that has moved. In another one, a forgotten bean could contradict the queues of Tidings. */
        @Bean
        KeptDeclarations tidingsKeptDeclarations(
                ObjectProvider<RabbitAdmin> admins, TidingsProperties properties, EventClasses events) {
            var settings = properties.broker();
            boolean hasMoved = !settings.existingQueues().isEmpty()
                    || !settings.existingExchanges().isEmpty()
                    || !events.all().isEmpty();
            return new KeptDeclarations(
                    hasMoved
                            ? admins.stream().filter(RabbitAdmin::isAutoStartup).toList()
                            : List.of(),
                    properties.startTimeout());
        }
    }
}
