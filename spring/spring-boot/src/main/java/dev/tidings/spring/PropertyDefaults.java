package dev.tidings.spring;

import dev.tidings.spring.internal.properties.StarterDefaults;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/** {@link StarterDefaults} for Spring Boot 4. */
final class PropertyDefaults implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        StarterDefaults.addTo(environment);
    }
}
