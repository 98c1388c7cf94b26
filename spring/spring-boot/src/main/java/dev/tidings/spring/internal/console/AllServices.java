package dev.tidings.spring.internal.console;

import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.services.NamedServers;
import dev.tidings.operations.services.Services;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.ClassUtils;

/**
 * The services in the databases that the tool's variables name. So one secret serves the console and a scheduled audit,
 * and both see the same databases.
 */
final class AllServices {

    static final String PROPERTY = "tidings.console.all-services";

    private AllServices() {}

    static Supplier<Services> of(ConfigurableApplicationContext context) {
        var variables = variablesIn(context.getEnvironment());
        var named = new NamedServers(variables);
        if (named.urls().isEmpty())
            throw refusal(
                    "no database is named",
                    "Set TIDINGS_DATABASE_URL, TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD. For a second"
                            + " database, set the same variables with the suffix _2.");
        var brokers = new EnvironmentVariables(variables).brokers();
        if (brokers.size() > 1)
            throw refusal("several brokers are named", "Set only one of " + String.join(" and ", brokers) + ".");
        if (brokers.contains(EnvironmentVariables.KAFKA_SERVERS)
                && !ClassUtils.isPresent("dev.tidings.kafka.KafkaBroker", context.getClassLoader()))
            throw refusal("the adapter for Kafka is missing", "Add the dependency dev.tidings:tidings-kafka.");
        Supplier<Services> services = () -> connect(named);
        services.get().close(); // refuses a wrong address now; it does not connect
        return services;
    }

    private static Services connect(NamedServers named) {
        try {
            return named.addBroker(named.addDatabases(Services.builder(), List.of()))
                    .build();
        } catch (UnreachableException e) {
            throw refusal(e.address() + " " + e.reason(), e.remedy());
        }
    }

    /** A property such as {@code tidings.database.url-2} counts as the variable {@code TIDINGS_DATABASE_URL_2}. */
    private static Map<String, String> variablesIn(ConfigurableEnvironment environment) {
        var variables = new HashMap<String, String>();
        for (var source : environment.getPropertySources()) {
            if (!(source instanceof EnumerablePropertySource<?> listed)) continue;
            for (var name : listed.getPropertyNames()) {
                var variable = name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
                if (!variable.matches("TIDINGS_(DATABASE|BROKER)_\\w+") || variables.containsKey(variable)) continue;
                // A password in a variable is meant literally, as it is for the tool.
                var value = name.equals(variable) ? listed.getProperty(name) : environment.getProperty(name);
                if (value != null) variables.put(variable, value.toString());
            }
        }
        return variables;
    }

    private static InvalidPropertyException refusal(String why, String remedy) {
        return new InvalidPropertyException(PROPERTY, "is true, but " + why, remedy);
    }
}
