package dev.tidings.spi;

import dev.tidings.AttributeRules;
import dev.tidings.BinaryMode;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.internal.text.LogText;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and checks the headers that a record declares with {@link BinaryMode}. */
final class DeclaredHeaders {

    /** RabbitMQ routes by these, and closes the channel if one is a text. */
    private static final Set<String> ROUTING = Set.of("CC", "BCC");

    private DeclaredHeaders() {}

    /** Returns null if the record has no such annotation. */
    static @Nullable Map<String, String> of(Class<?> dataClass) {
        var mode = dataClass.getAnnotation(BinaryMode.class);
        if (mode == null) return null;
        var headers = new HashMap<String, String>();
        for (var header : mode.headers()) {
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
        return new ConfigurationException(dataClass.getName() + " has the invalid header '" + LogText.of(header)
                + "' in @BinaryMode. " + remedy + ".");
    }
}
