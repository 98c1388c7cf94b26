package dev.tidings.spring;

import dev.tidings.contracts.RecordContracts;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spring.internal.messaging.Declarations;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Contracts of the application's messages, if {@code tidings-contracts} is on the class path. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(RecordContracts.class)
class ContractsConfiguration {

    @Bean
    @ConditionalOnMissingBean
    MessageContracts tidingsMessageContracts() {
        return new RecordContracts();
    }

    /** The endpoint. Actuator exposes it only if {@code management.endpoints.web.exposure.include} names it. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Endpoint.class)
    static class EndpointConfiguration {

        @Bean
        @ConditionalOnMissingBean
        AsyncApiEndpoint tidingsAsyncApiEndpoint(
                Declarations declarations,
                MessageFormat format,
                Environment environment,
                ObjectProvider<Broker> brokers) {
            var broker = brokers.getIfUnique();
            var name = environment.getProperty("spring.application.name", "application");
            return new AsyncApiEndpoint(
                    declarations.messages(name),
                    format,
                    name,
                    environment.getProperty("spring.application.version", "0"),
                    broker == null ? "rabbitmq" : broker.system());
        }
    }
}
