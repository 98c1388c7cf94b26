package dev.tidings.rabbitmq;

import dev.tidings.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of an address, after its question mark.
 *
 * @param channelMax 0 for the broker's own limit
 * @param loginByCertificate whether the client's certificate replaces user and password
 */
record AddressOptions(Duration heartbeat, Duration connectionTimeout, int channelMax, boolean loginByCertificate) {

    private static final String KNOWN =
            "Use heartbeat (seconds, 1 to 3600), connection_timeout (milliseconds, 1 to 600000),"
                    + " channel_max (1 to 65535) and auth_mechanism (plain or external), each once. Write a '?' in user,"
                    + " password or vhost as %3F.";

    private static final Set<String> NAMES = Set.of("heartbeat", "connection_timeout", "channel_max", "auth_mechanism");

    /** Seconds. Without a heartbeat, nobody would notice a dead connection. */
    private static final int LONGEST_HEARTBEAT = 3_600;

    private static final int LONGEST_TIMEOUT = 600_000;
    private static final int MOST_CHANNELS = 65_535;

    /** @param query without the question mark; may be empty */
    static AddressOptions of(String query) {
        var given = query.isEmpty() ? Map.<String, String>of() : parameters(query);
        return new AddressOptions(
                Duration.ofSeconds(number(given, "heartbeat", 10, LONGEST_HEARTBEAT)),
                Duration.ofMillis(number(given, "connection_timeout", 5_000, LONGEST_TIMEOUT)),
                number(given, "channel_max", 0, MOST_CHANNELS),
                isExternal(given.getOrDefault("auth_mechanism", "plain")));
    }

    private static boolean isExternal(String mechanism) {
        if (mechanism.equalsIgnoreCase("external")) return true;
        if (mechanism.equalsIgnoreCase("plain")) return false;
        throw new ConfigurationException(
                "The parameter auth_mechanism in the broker's address must be plain or external. " + KNOWN);
    }

    private static Map<String, String> parameters(String query) {
        var parameters = new HashMap<String, String>();
        for (var parameter : query.split("&", -1)) {
            int equals = parameter.indexOf('=');
            var name = equals < 0 ? parameter : parameter.substring(0, equals);
            if (equals < 0 || !NAMES.contains(name) || parameters.put(name, parameter.substring(equals + 1)) != null)
                throw new ConfigurationException(
                        "The broker's address has an unknown parameter, or the same one twice. " + KNOWN);
        }
        return parameters;
    }

    private static int number(Map<String, String> given, String name, int otherwise, int highest) {
        var value = given.get(name);
        if (value == null) return otherwise;
        int number = value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : 0;
        if (number >= 1 && number <= highest) return number;
        throw new ConfigurationException(
                "The parameter " + name + " in the broker's address must be from 1 to " + highest + ". " + KNOWN);
    }
}
