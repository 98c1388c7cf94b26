package dev.tidings.spi;

import dev.tidings.AttributeRules;
import dev.tidings.BinaryMode;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.EventClass;
import dev.tidings.internal.text.LogText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads and checks the headers of {@link BinaryMode} and of an {@link EventClass}. */
final class DeclaredHeaders {

    /** RabbitMQ routes by these, and closes the channel if one is a text. */
    private static final Set<String> ROUTING = Set.of("CC", "BCC");

    private DeclaredHeaders() {}

    /** Returns null if the record has no such annotation. */
    static @Nullable Map<String, String> of(Class<?> dataClass) {
        var mode = dataClass.getAnnotation(BinaryMode.class);
        return mode == null ? null : checked(dataClass, List.of(mode.headers()));
    }

    static Map<String, String> of(EventClass<?> declared) {
        var all = new HashMap<>(declared.headers());
        if (declared.codec() == null)
            all.putIfAbsent("__TypeId__", declared.type().getName());
        all.remove("__TypeId__", "");
        return checked(
                declared.type(),
                all.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
    }

    static Map<String, String> resolved(Map<String, String> headers, UnaryOperator<String> placeholders) {
        var resolved = new HashMap<>(headers);
        resolved.replaceAll((name, value) -> placeholders.apply(value));
        return Map.copyOf(resolved);
    }

    private static Map<String, String> checked(Class<?> dataClass, List<String> declared) {
        var headers = new HashMap<String, String>();
        for (var header : declared) {
            int equals = header.indexOf('=');
            var name = header.substring(0, Math.max(0, equals)).strip();
            var value = header.substring(equals + 1).strip();
            if (!Correlation.isValidId(name) || value.isEmpty() || !AttributeRules.isExtensionValue(value))
                throw invalid(dataClass, header, "Write name=value, such as __TypeId__=com.acme.Customer");
            if (name.startsWith("cloudEvents") || AttributeRules.isTrace(name) || ROUTING.contains(name))
                throw invalid(dataClass, header, "Tidings or the broker uses this name; remove the header");
            if (headers.put(name, value) != null) throw invalid(dataClass, header, "The name occurs twice; keep one");
        }
        return Map.copyOf(headers);
    }

    private static ConfigurationException invalid(Class<?> dataClass, String header, String remedy) {
        return new ConfigurationException(
                dataClass.getName() + " has the invalid header '" + LogText.of(header) + "'. " + remedy + ".");
    }
}
