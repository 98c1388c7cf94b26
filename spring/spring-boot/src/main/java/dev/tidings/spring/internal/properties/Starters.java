package dev.tidings.spring.internal.properties;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The starters on the class path. Each has a file that names its transport. A client alone decides nothing, because an
 * application may use it for other work.
 */
public final class Starters {

    private static final String TYPE = "tidings.broker.type";

    private Starters() {}

    /** Returns the choice of the only starter, or nothing. */
    static Map<String, Object> defaults() {
        var transports = transports();
        return transports.size() == 1 ? Map.of(TYPE, transports.getFirst()) : Map.of();
    }

    /** @throws InvalidPropertyException if several starters are present, and no property chooses among them */
    public static void requireChoice(Environment environment) {
        var transports = transports();
        if (transports.size() > 1 && !environment.containsProperty(TYPE))
            throw new InvalidPropertyException(
                    TYPE,
                    "is not set, and the application has the starters for " + String.join(" and ", transports),
                    "Set it to one of them, or remove the other starters. tidings-spring-boot-starter is that for rabbitmq.");
    }

    private static List<String> transports() {
        var loader = ClassUtils.getDefaultClassLoader();
        return Stream.of("postgres", "rabbitmq", "kafka")
                .filter(each -> loader != null && loader.getResource("META-INF/tidings/starter-" + each) != null)
                .toList();
    }
}
