package dev.tidings.spring.internal.kafka;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A {@code KafkaConnectionDetails} bean, such as that of Testcontainers. It is read by reflection, because the interface
 * has moved.
 */
final class KafkaDetails {
    /** Of Spring Boot 3.5, and of 4. */
    private static final List<String> PACKAGES =
            List.of("org.springframework.boot.autoconfigure.kafka", "org.springframework.boot.kafka.autoconfigure");

    private final Class<?> type;
    private final Object bean;

    private KafkaDetails(Class<?> type, Object bean) {
        this.type = type;
        this.bean = bean;
    }

    /** Returns null if there is only Boot's own bean, which names localhost even if no property is set. */
    static @Nullable KafkaDetails find(ApplicationContext context) {
        for (var place : PACKAGES) {
            var name = place + ".KafkaConnectionDetails";
            if (!ClassUtils.isPresent(name, context.getClassLoader())) continue;
            var type = ClassUtils.resolveClassName(name, context.getClassLoader());
            Object bean = context.getBeanProvider(type).getIfAvailable();
            if (bean != null && !bean.getClass().getName().equals(place + ".PropertiesKafkaConnectionDetails"))
                return new KafkaDetails(type, bean);
        }
        return null;
    }

    /**
     * Returns the Kafka properties of one client.
     *
     * @param client the name of its getter
     */
    Map<String, Object> of(String client) {
        var properties = new HashMap<String, Object>();
        if (get(client, "getBootstrapServers") instanceof List<?> servers)
            properties.put(KafkaSettings.SERVERS, StringUtils.collectionToCommaDelimitedString(servers));
        if (get(client, "getSecurityProtocol") instanceof String protocol && !protocol.isBlank())
            properties.put(KafkaSettings.PROTOCOL, protocol);
        if (get(client, "getSslBundle") != null)
            properties.putAll(KafkaBundle.properties(() -> requireNonNull((SslBundle) get(client, "getSslBundle"))));
        return properties;
    }

    private @Nullable Object get(String client, String detail) {
        var getter = ClassUtils.getMethod(type, client);
        var configuration = ReflectionUtils.invokeMethod(getter, bean);
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(getter.getReturnType(), detail), configuration);
    }
}
