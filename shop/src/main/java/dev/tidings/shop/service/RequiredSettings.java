package dev.tidings.shop.service;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/** Checks the required settings before a service starts. */
final class RequiredSettings implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    private static final String BROKER_URI = "tidings.broker.uri";
    private static final String KAFKA_SERVERS = "spring.kafka.bootstrap-servers";

    /**
     * Property → environment variable with an example. There are no defaults, because a published password is not
     * secret.
     */
    private static final Map<String, String> REQUIRED = new LinkedHashMap<>();

    static {
        REQUIRED.put(
                BROKER_URI,
                "TIDINGS_BROKER_URI, such as amqp://user:password@127.0.0.1:5672, or else TIDINGS_BROKER_TYPE=postgres or kafka");
        REQUIRED.put(KAFKA_SERVERS, "SPRING_KAFKA_BOOTSTRAP_SERVERS, such as 127.0.0.1:9092");
        REQUIRED.put("tidings.database.url", "TIDINGS_DATABASE_URL, such as jdbc:postgresql://127.0.0.1:5432/shop");
        REQUIRED.put("tidings.database.user", "TIDINGS_DATABASE_USER, the role that owns the service's schema");
        REQUIRED.put("tidings.database.password", "TIDINGS_DATABASE_PASSWORD, that role's password");
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        var environment = event.getEnvironment();
        var type = environment.getProperty("tidings.broker.type", "rabbitmq");
        boolean needsKafka = type.equalsIgnoreCase("kafka");
        boolean needsBroker = !needsKafka && !type.equalsIgnoreCase("postgres");
        if (!needsBroker && !isMissing(BROKER_URI, environment.getProperty(BROKER_URI)))
            throw new ServiceStartException("TIDINGS_BROKER_URI is set, but TIDINGS_BROKER_TYPE=" + type
                    + " does not use it. Unset one of the two.");
        var missing = REQUIRED.entrySet().stream()
                .filter(setting -> needsBroker || !setting.getKey().equals(BROKER_URI))
                .filter(setting -> needsKafka || !setting.getKey().equals(KAFKA_SERVERS))
                .filter(setting -> isMissing(setting.getKey(), environment.getProperty(setting.getKey())))
                .map(Map.Entry::getValue)
                .toList();
        if (!missing.isEmpty())
            throw new ServiceStartException("Not configured. Set these environment variables:\n  "
                    + String.join("\n  ", missing)
                    + "\nor run `./tidings demo`, which needs none of them.");
        var url = environment.getRequiredProperty("tidings.database.url");
        if (!url.startsWith("jdbc:postgresql:"))
            throw new ServiceStartException(
                    "TIDINGS_DATABASE_URL must look like jdbc:postgresql://127.0.0.1:5432/shop.");
    }

    /** The password may be empty but not missing, because a database may trust local roles. */
    private static boolean isMissing(String property, @Nullable String value) {
        return value == null || (value.isBlank() && !property.endsWith("password"));
    }
}
