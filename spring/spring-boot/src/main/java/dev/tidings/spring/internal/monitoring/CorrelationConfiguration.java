package dev.tidings.spring.internal.monitoring;

import dev.tidings.Correlation;
import dev.tidings.spi.monitoring.MessageTracing;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/** Correlation ids for HTTP requests. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(OncePerRequestFilter.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public class CorrelationConfiguration {

    /**
     * Early, so that log lines of other filters have the ids. The filter that sets the character encoding comes first,
     * and so does Boot's filter that begins the request's span.
     */
    private static final int ORDER = Ordered.HIGHEST_PRECEDENCE + 2;

    @Bean
    FilterRegistrationBean<CorrelationFilter> tidingsCorrelationFilter(ObjectProvider<MessageTracing> tracings) {
        // Filters are created before most other beans, and a tracer must not be created so early.
        var tracing = SingletonSupplier.of(() -> tracings.getIfAvailable(() -> MessageTracing.NONE));
        var registration = new FilterRegistrationBean<>(new CorrelationFilter(tracing::obtain));
        registration.setOrder(ORDER);
        return registration;
    }

    @Bean
    RequestCorrelation tidingsRequestCorrelation() {
        return CorrelationConfiguration::ofCurrentRequest;
    }

    private static @Nullable Correlation ofCurrentRequest() {
        var request = RequestContextHolder.getRequestAttributes();
        if (request == null) return null;
        return request.getAttribute(CorrelationFilter.ATTRIBUTE, RequestAttributes.SCOPE_REQUEST)
                        instanceof Correlation correlation
                ? correlation
                : null;
    }
}
