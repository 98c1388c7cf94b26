package dev.tidings.operations.services;

import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.UnreachableException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The databases of {@code TIDINGS_DATABASE_URL}, {@code TIDINGS_DATABASE_URL_2} and so on, and the broker. */
public record NamedServers(Map<String, String> environment) {

    private static final String URL = EnvironmentVariables.DATABASE_URL;

    /** Returns the names of the variables with a database's URL, in the order of their numbers. */
    public List<String> urls() {
        return environment.keySet().stream()
                .filter(key -> key.matches(URL + "(_\\d+)?") && variable(key) != null)
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /**
     * Each database has credentials of its own, so that no password reaches a server by mistake.
     *
     * @param schemas empty for all
     */
    public Services.Builder addDatabases(Services.Builder services, List<String> schemas) throws UnreachableException {
        for (var url : urls()) {
            var suffix = url.substring(URL.length());
            try {
                services.database(
                        environment.getOrDefault(url, ""),
                        variable("TIDINGS_DATABASE_USER" + suffix),
                        variable("TIDINGS_DATABASE_PASSWORD" + suffix),
                        schemas.stream().distinct().toArray(String[]::new));
            } catch (UnreachableException e) {
                throw new UnreachableException(url, e.reason(), e.remedy());
            }
        }
        return services;
    }

    /** The caller has checked that the variables name at most one broker. */
    public Services.Builder addBroker(Services.Builder services) throws UnreachableException {
        var variables = new EnvironmentVariables(environment);
        var uri = variables.brokerUri();
        var shared = variables.ofQueues();
        if (variables.kafkaServers() != null) services.kafka(KafkaAccess.of(variables));
        if (uri != null) services.broker(uri);
        if (shared != null) services.queues(shared);
        return services;
    }

    private @Nullable String variable(String key) {
        var value = environment.get(key);
        return value == null || value.isBlank() ? null : value;
    }

    /** Hides the passwords. */
    @Override
    public String toString() {
        return "NamedServers";
    }
}
