package dev.tidings.spring.internal.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.ConfigurationException;
import dev.tidings.rabbitmq.RabbitAddress;
import dev.tidings.rabbitmq.RabbitCredentials;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The properties of {@code spring.rabbitmq} that describe a connection, with the meaning that Boot gives them. Boot binds
 * them only if Spring AMQP is on the class path.
 */
record SpringRabbitProperties(
        @Nullable String host,
        @Nullable Integer port,
        @DefaultValue List<String> addresses,
        @Nullable String username,
        @Nullable String password,
        @Nullable String virtualHost,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration requestedHeartbeat,
        @Nullable Duration connectionTimeout,
        @DefaultValue Ssl ssl) {

    static final String GUEST = "guest";

    /** The properties of {@code spring.rabbitmq.ssl}. */
    record Ssl(
            @DefaultValue("false") boolean enabled,
            @Nullable String bundle,
            @Nullable String keyStore,
            @DefaultValue("PKCS12") String keyStoreType,
            @Nullable String keyStorePassword,
            @Nullable String trustStore,
            @DefaultValue("JKS") String trustStoreType,
            @Nullable String trustStorePassword,
            @Nullable String algorithm,
            @DefaultValue("true") boolean validateServerCertificate,
            @DefaultValue("true") boolean verifyHostname) {

        boolean isOn() {
            return enabled || StringUtils.hasText(bundle);
        }

        /** Omits the passwords. */
        @Override
        public String toString() {
            return "Ssl[enabled=" + enabled + ", bundle=" + bundle + "]";
        }
    }

    static SpringRabbitProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("spring.rabbitmq", SpringRabbitProperties.class);
    }

    /** Returns false if the application relies on Boot's defaults alone, whose password would end up in production. */
    boolean isSet() {
        return !addresses.isEmpty()
                || port != null
                || ssl.isOn()
                || Stream.of(host, username, password, virtualHost).anyMatch(StringUtils::hasText);
    }

    boolean isSecure() {
        return addresses.isEmpty() ? ssl.isOn() : requireNonNullElse(first().secure(), ssl.isOn());
    }

    /** Returns the address without credentials. The first of {@code addresses} decides about TLS and the vhost. */
    RabbitAddress address() {
        if (addresses.isEmpty()) {
            var name = requireNonNullElse(host, "localhost").strip();
            if (name.contains(":") && !name.startsWith("[")) name = "[" + name + "]";
            var node = port == null ? name : name + ":" + port;
            return address("spring.rabbitmq.host or spring.rabbitmq.port", isSecure(), List.of(node), virtualHost);
        }
        var all = addresses.stream().map(SpringRabbitAddress::of).toList();
        if (!isSecure() && all.stream().anyMatch(address -> Objects.equals(address.secure(), true)))
            throw new InvalidPropertyException(
                    SpringRabbitAddress.KEY, "has addresses with and without TLS", "Begin each with amqps://.");
        var vhost = first().virtualHost();
        return address(
                SpringRabbitAddress.KEY,
                isSecure(),
                all.stream().map(SpringRabbitAddress::node).toList(),
                vhost != null ? vhost : virtualHost);
    }

    /** @param origin the source of the nodes, for an error */
    RabbitAddress address(String origin, boolean secure, List<String> nodes, @Nullable String vhost) {
        // These characters would begin another part of the address.
        if (nodes.stream().anyMatch(node -> node.matches("(?s).*[@/?,].*"))) throw noNode(origin);
        var path = HexFormat.of()
                .withPrefix("%")
                .formatHex(requireNonNullElse(vhost, "").getBytes(UTF_8));
        var text = (secure ? "amqps://" : "amqp://") + String.join(",", nodes) + "/" + path + options();
        try {
            return RabbitAddress.parse(text);
        } catch (ConfigurationException e) {
            throw noNode(origin);
        }
    }

    RabbitCredentials credentials() {
        var user = requireNonNullElse(username, GUEST);
        var secret = requireNonNullElse(password, GUEST);
        if (addresses.isEmpty()) return new RabbitCredentials(user, secret);
        return new RabbitCredentials(
                requireNonNullElse(first().user(), user), requireNonNullElse(first().password(), secret));
    }

    /** Omits all that can hold a password. */
    @Override
    public String toString() {
        return "SpringRabbitProperties[" + ssl + "]";
    }

    /** Zero means no limit to Boot. Tidings keeps its default then, because it bounds each wait. */
    private String options() {
        var options = new StringJoiner("&", "?", "").setEmptyValue("");
        if (requestedHeartbeat != null && requestedHeartbeat.toSeconds() > 0)
            options.add("heartbeat=" + Math.min(requestedHeartbeat.toSeconds(), 3_600));
        if (connectionTimeout != null && connectionTimeout.toMillis() > 0)
            options.add("connection_timeout=" + Math.min(connectionTimeout.toMillis(), 600_000));
        return options.toString();
    }

    private SpringRabbitAddress first() {
        return SpringRabbitAddress.of(addresses.getFirst());
    }

    /** The error does not show the value, because it may hold a password. */
    private static InvalidPropertyException noNode(String origin) {
        return new InvalidPropertyException(
                origin,
                "does not give a valid host and port",
                "A host is one name or IP address, and a port is a number from 1 to 65535. Write several nodes in"
                        + " spring.rabbitmq.addresses, as host:port,host:port. Set a password with special characters"
                        + " in spring.rabbitmq.password.");
    }
}
