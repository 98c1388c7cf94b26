package dev.tidings.spring.internal.properties;

import dev.tidings.ConfigurationException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Stops the start on a Spring Boot before 3.5, unless Tidings is off. These versions lack
 * {@code @ConditionalOnBooleanProperty}, so they would turn on every feature that has such a condition.
 */
public final class SupportedBoot implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return admits(SpringBootVersion.getVersion(), context.getEnvironment().getProperty("tidings.enabled", "true"));
    }

    static boolean admits(String version, String enabled) {
        if (!version.matches("([12]|3\\.[0-4])\\..*")) return true;
        if (enabled.equalsIgnoreCase("false")) return false;
        throw new ConfigurationException("Tidings needs Spring Boot 3.5 or newer, and this application has " + version
                + ". Upgrade Spring Boot, or set tidings.enabled=false.");
    }
}
