package dev.tidings.spring.internal.monitoring;

import dev.tidings.micrometer.TidingsMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Metrics, if the application has a {@link MeterRegistry}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
public class MetricsConfiguration {

    @Bean
    @ConditionalOnMissingBean
    TidingsMetrics tidingsMetrics(MeterRegistry registry) {
        return TidingsMetrics.of(registry);
    }
}
