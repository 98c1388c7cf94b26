package dev.tidings.spring.internal.rabbitmq;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.rabbitmq.RabbitCredentials;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A {@code RabbitConnectionDetails} bean, such as that of Docker Compose or Testcontainers. It is read by reflection,
 * because the interface has moved twice.
 */
record RabbitDetails(Class<?> type, Object bean) {

    /** Of Spring Boot 3.5, of 4.0 and 4.1, and of 4.2. */
    private static final List<String> PACKAGES = List.of(
            "org.springframework.boot.autoconfigure.amqp",
            "org.springframework.boot.amqp.autoconfigure",
            "org.springframework.boot.rabbitmq.autoconfigure");

    /** Returns null if there is only Boot's own bean, which names localhost even if no property is set. */
    static @Nullable RabbitDetails find(ApplicationContext context) {
        for (var place : PACKAGES) {
            var name = place + ".RabbitConnectionDetails";
            if (!ClassUtils.isPresent(name, context.getClassLoader())) continue;
            var type = ClassUtils.resolveClassName(name, context.getClassLoader());
            Object bean = context.getBeanProvider(type).getIfAvailable();
            if (bean != null && !bean.getClass().getName().equals(place + ".PropertiesRabbitConnectionDetails"))
                return new RabbitDetails(type, bean);
        }
        return null;
    }

    /** Returns each node as {@code host:port}. */
    List<String> hosts() {
        var addresses = (List<?>) requireNonNull(get("getAddresses"), "the addresses of RabbitConnectionDetails");
        return addresses.stream().map(RabbitDetails::text).toList();
    }

    @Nullable
    String virtualHost() {
        return (String) get("getVirtualHost");
    }

    RabbitCredentials credentials() {
        return new RabbitCredentials(
                requireNonNullElse((String) get("getUsername"), SpringRabbitProperties.GUEST),
                requireNonNullElse((String) get("getPassword"), SpringRabbitProperties.GUEST));
    }

    boolean hasSslBundle() {
        return get("getSslBundle") != null;
    }

    SSLContext sslContext() {
        return requireNonNull((SslBundle) get("getSslBundle")).createSslContext();
    }

    /** Omits the bean, whose text may hold the password. */
    @Override
    public String toString() {
        return "RabbitDetails[" + bean.getClass().getName() + "]";
    }

    private static String text(Object address) {
        var host = String.valueOf(call(address.getClass(), address, "host"));
        boolean needsBrackets = host.contains(":") && !host.startsWith("[");
        return (needsBrackets ? "[" + host + "]" : host) + ":" + call(address.getClass(), address, "port");
    }

    private @Nullable Object get(String method) {
        return call(type, bean, method);
    }

    private static @Nullable Object call(Class<?> type, Object target, String method) {
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, method), target);
    }
}
