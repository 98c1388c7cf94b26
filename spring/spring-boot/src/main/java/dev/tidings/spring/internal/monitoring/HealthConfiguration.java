package dev.tidings.spring.internal.monitoring;

import dev.tidings.Tidings;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Health component {@code tidings}. {@code management.health.tidings.enabled=false} removes it. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnEnabledHealthIndicator("tidings")
public class HealthConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = "tidingsHealthIndicator")
    TidingsHealthIndicator tidingsHealthIndicator(Tidings tidings) {
        return new TidingsHealthIndicator(TidingsHealth.of(tidings));
    }
}
