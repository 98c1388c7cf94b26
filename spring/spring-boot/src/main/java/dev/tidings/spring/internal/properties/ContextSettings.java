package dev.tidings.spring.internal.properties;

import dev.tidings.ConfigurationException;
import dev.tidings.MessageInterceptor;
import dev.tidings.Tidings;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;

/** Adds the {@link MessageInterceptor} beans and the property {@code tidings.propagate} to a builder. */
public final class ContextSettings {

    private ContextSettings() {}

    /** @param propagated each an extension, or an extension and its header with a colon between them */
    public static void addTo(Tidings.Builder builder, List<String> propagated, BeanFactory beans) {
        beans.getBeanProvider(MessageInterceptor.class).orderedStream().forEach(builder::interceptor);
        try {
            for (var each : propagated) {
                var names = each.split(":", 2);
                if (names.length == 1) builder.propagate(each.strip());
                else builder.propagate(names[0].strip(), names[1].strip());
            }
        } catch (ConfigurationException e) {
            throw new InvalidPropertyException(
                    "tidings.propagate",
                    "is invalid. " + String.valueOf(e.getMessage()).replaceFirst("\\.$", ""),
                    "List extensions, each with an optional header: tenant:x-tenant-id, baggage.");
        }
    }
}
