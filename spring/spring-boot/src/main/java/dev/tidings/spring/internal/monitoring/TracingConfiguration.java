package dev.tidings.spring.internal.monitoring;

import dev.tidings.opentelemetry.TidingsTracing;
import dev.tidings.spi.monitoring.MessageTracing;
import io.opentelemetry.api.OpenTelemetry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Traces, if the application has {@code tidings-opentelemetry} and an {@link OpenTelemetry} bean. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({TidingsTracing.class, OpenTelemetry.class})
@ConditionalOnBean(OpenTelemetry.class)
public class TracingConfiguration {

    @Bean
    @ConditionalOnMissingBean
    MessageTracing tidingsTracing(OpenTelemetry openTelemetry) {
        return TidingsTracing.of(openTelemetry);
    }
}
