package dev.tidings.spring.internal.properties;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.ClassUtils;

/**
 * The starters on the class path. Each has a file that names its transport. A client alone decides nothing, because an
 * application may use it for other work.
 */
public final class Starters {

    private static final String TYPE = "tidings.broker.type";

    private Starters() {}

    /** Adds the choice of the only starter. It yields to later sources too, such as a {@code @PropertySource}. */
    static void addChoiceTo(MutablePropertySources sources) {
        var transports = transports();
        if (transports.size() != 1 || transports.contains("rabbitmq")) return;
        sources.addLast(new MapPropertySource("tidingsStarter", Map.of(TYPE, transports.getFirst())) {
            @Override
            public @Nullable Object getProperty(String name) {
                boolean isSetLater = TYPE.equals(name)
                        && sources.stream()
                                .dropWhile(source -> !equals(source))
                                .skip(1)
                                .anyMatch(source -> source.containsProperty(TYPE));
                return isSetLater ? null : super.getProperty(name);
            }
        });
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
