package dev.tidings.spring;

import static java.util.Objects.requireNonNull;

import dev.tidings.Tidings;
import dev.tidings.spring.internal.monitoring.TidingsHealth;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.store.OwnSchema;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Supplier;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * The beans whose interfaces have other packages in Spring Boot 3.5. The starter is compiled against Boot 4, whose jars
 * have the same names, so it implements these interfaces by reflection.
 */
final class Boot3Beans implements ImportBeanDefinitionRegistrar {

    private static final String HEALTH = "org.springframework.boot.actuate.health.Health";
    private static final String HEALTH_INDICATOR = "org.springframework.boot.actuate.health.HealthIndicator";
    private static final String FLYWAY_CUSTOMIZER =
            "org.springframework.boot.autoconfigure.flyway.FlywayConfigurationCustomizer";

    private final BeanFactory beans;
    private final Environment environment;
    private final ClassLoader loader;

    Boot3Beans(BeanFactory beans, Environment environment, ClassLoader loader) {
        this.beans = beans;
        this.environment = environment;
        this.loader = loader;
    }

    /** The one abstract method of an interface. */
    private interface Body {
        @Nullable
        Object call(Object[] arguments) throws ReflectiveOperationException;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        if (isPresent(HEALTH_INDICATOR)
                && isOn("management.health.tidings.enabled", isOn("management.health.defaults.enabled", true)))
            register(registry, "tidingsHealthIndicator", type(HEALTH_INDICATOR), this::health);
        if (isPresent(FLYWAY_CUSTOMIZER)
                && isPresent("org.flywaydb.core.Flyway")
                && isOn("tidings.store.enabled", true))
            register(registry, "tidingsKeepsItsSchema", type(FLYWAY_CUSTOMIZER), this::ownSchema);
    }

    private Body health() {
        var health = TidingsHealth.of(beans.getBean(Tidings.class));
        var result = type(HEALTH);
        return arguments -> {
            var report = health.report();
            var builder =
                    requireNonNull(result.getMethod("status", String.class).invoke(null, report.status()));
            builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
            return builder.getClass().getMethod("build").invoke(builder);
        };
    }

    private Body ownSchema() {
        var schema =
                new OwnSchema(beans.getBean(TidingsProperties.class).store().schema());
        return arguments -> {
            schema.keepOut((FluentConfiguration) arguments[0]);
            return null;
        };
    }

    /** A bean of the application with this name wins. */
    private <T> void register(BeanDefinitionRegistry registry, String name, Class<T> type, Supplier<Body> body) {
        if (beans.containsBean(name)) return;
        registry.registerBeanDefinition(
                name, new RootBeanDefinition(type, () -> implementation(type, name, body.get())));
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static <T> T implementation(Class<T> type, String name, Body body) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> name;
            default ->
                method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : body.call(arguments);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private boolean isOn(String property, boolean otherwise) {
        return environment.getProperty(property, Boolean.class, otherwise);
    }

    private boolean isPresent(String name) {
        return ClassUtils.isPresent(name, loader);
    }

    private Class<?> type(String name) {
        return ClassUtils.resolveClassName(name, loader);
    }
}
