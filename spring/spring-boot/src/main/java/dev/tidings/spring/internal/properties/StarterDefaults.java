package dev.tidings.spring.internal.properties;

import java.util.Map;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Other defaults for properties of Boot. A value that the application sets wins. It listens only on Spring Boot 3.5,
 * which does not know the interface of {@code PropertyDefaults}.
 */
public final class StarterDefaults implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    /** Enables Eureka's health check, which maps ATTENTION to UNKNOWN. Then no instance gets calls. */
    private static final String EUREKA_ASKS = "eureka.client.healthcheck.enabled";

    /**
     * A handler takes a connection at its first statement only, so more handlers can run than the pool has connections.
     */
    private static final Map<String, Object> LAZY_CONNECTIONS = Map.of("spring.datasource.connection-fetch", "lazy");

    /**
     * Shows ATTENTION in the overall status, because Boot hides the components of health by default. It still answers
     * 200.
     */
    private static final Map<String, Object> ATTENTION_IN_THE_WHOLE =
            Map.of("management.endpoint.health.status.order", "down,out-of-service,attention,up,unknown");

    /** Returns a place after the application's files are read, and before logging is set up. */
    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        if (BootVersion.IN_USE.major() < 4) addTo(event.getEnvironment());
    }

    public static void addTo(ConfigurableEnvironment environment) {
        var sources = environment.getPropertySources();
        sources.addLast(new MapPropertySource("tidingsDefaults", LAZY_CONNECTIONS));
        Starters.addChoiceTo(sources);
        if (!environment.getProperty(EUREKA_ASKS, Boolean.class, false))
            sources.addLast(new MapPropertySource("tidingsHealthDefaults", ATTENTION_IN_THE_WHOLE));
    }
}
