package dev.tidings.spring;

import dev.tidings.spi.Broker;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The broker of {@code tidings.broker.*} or {@code spring.rabbitmq.*}, unless the application defines its own. */
@Configuration(proxyBeanMethods = false)
class RabbitBrokerConfiguration {

    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, ApplicationContext context) {
        var settings = properties.broker();
        return BrokerLogin.of(settings, context)
                .builder()
                .connectionName(context.getEnvironment().getProperty("spring.application.name", "tidings"))
                .topology(settings.topology())
                .existingQueues(settings.existingQueues().toArray(String[]::new))
                .existingExchanges(settings.existingExchanges().toArray(String[]::new))
                .confirmTimeout(settings.confirmTimeout())
                .maxInFlight(settings.maxInFlight())
                .build();
    }
}
