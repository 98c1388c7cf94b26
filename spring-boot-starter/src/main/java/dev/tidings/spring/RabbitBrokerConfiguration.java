package dev.tidings.spring;

import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** The broker of {@code tidings.broker.*}, unless the application defines its own. */
@Configuration(proxyBeanMethods = false)
class RabbitBrokerConfiguration {

    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, Environment environment) {
        var settings = properties.broker();
        return RabbitBroker.builder(settings.requiredAddress())
                .connectionName(environment.getProperty("spring.application.name", "tidings"))
                .topology(settings.topology())
                .existingQueues(settings.existingQueues().toArray(String[]::new))
                .existingExchanges(settings.existingExchanges().toArray(String[]::new))
                .confirmTimeout(settings.confirmTimeout())
                .maxInFlight(settings.maxInFlight())
                .build();
    }
}
