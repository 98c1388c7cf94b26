package dev.tidings.spring.internal.monitoring;

import dev.tidings.spi.monitoring.MessageTracing;
import io.micrometer.tracing.Tracer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Traces by Boot's tracer, unless {@link TracingConfiguration} applies. Import that one first. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(Tracer.class)
public class MicrometerTracingConfiguration {

    /** Asks for the tracer late, because each version of Boot defines it in another auto-configuration. */
    @Bean
    @ConditionalOnMissingBean
    MessageTracing tidingsMicrometerTracing(ObjectProvider<Tracer> tracers) {
        var tracer = tracers.getIfUnique(() -> Tracer.NOOP);
        return tracer.equals(Tracer.NOOP) ? MessageTracing.NONE : new MicrometerTracing(tracer);
    }
}
