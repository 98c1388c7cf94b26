package dev.tidings.operations.access;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The environment variables with addresses and credentials. An empty variable counts as not set. */
public record EnvironmentVariables(Map<String, String> variables) {

    public static final String BROKER_URI = "TIDINGS_BROKER_URI";
    public static final String DATABASE_URL = "TIDINGS_DATABASE_URL";

    /** A separate database with the queues. Spring Boot reads the same three variables. */
    public static final String QUEUES_URL = "TIDINGS_BROKER_POSTGRES_URL";

    /** Needed only if several schemas have a queue of the same name. */
    public static final String QUEUES_SCHEMA = "TIDINGS_BROKER_POSTGRES_SCHEMA";

    public static final String KAFKA_SERVERS = "TIDINGS_BROKER_KAFKA_SERVERS";
    public static final String KAFKA_PREFIX = "TIDINGS_BROKER_KAFKA_PREFIX";

    /** The path of a file with the properties of a Kafka client. */
    public static final String KAFKA_CONFIG = "TIDINGS_BROKER_KAFKA_CONFIG";

    private static final Map<String, String> OF_QUEUES = Map.of(
            DATABASE_URL,
            QUEUES_URL,
            "TIDINGS_DATABASE_USER",
            "TIDINGS_BROKER_POSTGRES_USERNAME",
            "TIDINGS_DATABASE_PASSWORD",
            "TIDINGS_BROKER_POSTGRES_PASSWORD");

    /** Greedy up to the last @, because a password may contain an unescaped one. */
    private static final Pattern LOGIN = Pattern.compile("//\\S*@");

    private static final Pattern PARAMETER = Pattern.compile("(?i)(password=)[^&\\s]*[^&\\s\"]");
    private static final Pattern OWN_LOGIN = Pattern.compile("//.*@");
    private static final Pattern OWN_PARAMETER = Pattern.compile("(?i)(password=)[^&]* [^&]*");

    public @Nullable String brokerUri() {
        return get(BROKER_URI);
    }

    public @Nullable String queuesSchema() {
        return get(QUEUES_SCHEMA);
    }

    public @Nullable String kafkaServers() {
        return get(KAFKA_SERVERS);
    }

    @Nullable
    String kafkaPrefix() {
        return get(KAFKA_PREFIX);
    }

    @Nullable
    String kafkaConfig() {
        return get(KAFKA_CONFIG);
    }

    /** Returns the names of the variables that name a broker. More than one is a mistake. */
    public List<String> brokers() {
        return Stream.of(BROKER_URI, QUEUES_URL, KAFKA_SERVERS)
                .filter(name -> get(name) != null)
                .toList();
    }

    public @Nullable String databaseUrl() {
        return get(DATABASE_URL);
    }

    public @Nullable String databaseUser() {
        return get("TIDINGS_DATABASE_USER");
    }

    public @Nullable String databasePassword() {
        return get("TIDINGS_DATABASE_PASSWORD");
    }

    /** Returns variables whose database is the separate one of the queues; null if none is named. */
    public @Nullable EnvironmentVariables ofQueues() {
        if (get(QUEUES_URL) == null) return null;
        var renamed = new HashMap<String, String>();
        OF_QUEUES.forEach((name, ofQueues) -> renamed.put(name, variables.getOrDefault(ofQueues, "")));
        return new EnvironmentVariables(renamed);
    }

    /** Returns a text about a database without secrets, and with the variables of the queues' database. */
    public String aboutQueues(String text) {
        var renamed = withoutSecrets(text);
        for (var each : OF_QUEUES.entrySet()) renamed = renamed.replace(each.getKey(), each.getValue());
        return renamed;
    }

    private @Nullable String get(String name) {
        var value = variables.get(name);
        return value == null || value.isBlank() ? null : value;
    }

    /** Returns whether any address or credential is set. */
    public boolean namesAServer() {
        // The console reads further databases from names with a number.
        return variables.keySet().stream()
                .anyMatch(name -> name.matches(
                                "TIDINGS_(BROKER_(URI|POSTGRES_URL|KAFKA_\\w+)|DATABASE_(URL|USER|PASSWORD)(_\\d+)?)")
                        && get(name) != null);
    }

    /**
     * Returns the text without the credentials of the addresses in it. It finds them by their place, never by their
     * value alone: stars instead of the database's name, or of any word that a reader can guess, would tell the
     * password.
     */
    public String withoutSecrets(String text) {
        var hidden = text;
        // These two may contain a space, where the patterns end.
        var login = OWN_LOGIN.matcher(String.valueOf(brokerUri()));
        if (login.find()) hidden = hidden.replace(login.group(), "//******@");
        var parameter = OWN_PARAMETER.matcher(String.valueOf(databaseUrl()));
        while (parameter.find()) hidden = hidden.replace(parameter.group(), parameter.group(1) + "******");
        return PARAMETER.matcher(LOGIN.matcher(hidden).replaceAll("//******@")).replaceAll("$1******");
    }

    /** Hides the passwords. */
    @Override
    public String toString() {
        return "EnvironmentVariables";
    }
}
