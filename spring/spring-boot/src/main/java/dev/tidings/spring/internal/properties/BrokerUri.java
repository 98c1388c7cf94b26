package dev.tidings.spring.internal.properties;

import dev.tidings.ConfigurationException;
import dev.tidings.rabbitmq.RabbitAddress;
import org.jspecify.annotations.Nullable;

/** Reads {@code tidings.broker.uri}. The properties themselves must load without the AMQP client. */
public final class BrokerUri {

    private static final String URI_KEY = "tidings.broker.uri";
    private static final String URI_REMEDY =
            "Set it to amqp://user:password@host:5672/vhost, or to amqps:// for TLS. The environment variable is"
                    + " TIDINGS_BROKER_URI.";

    private BrokerUri() {}

    /** Returns the address. There is no default, because its password would end up in production. */
    public static RabbitAddress required(@Nullable String uri) {
        if (uri == null || uri.isBlank())
            throw InvalidPropertyException.notSet(
                    URI_KEY,
                    URI_REMEDY + " Or set spring.rabbitmq.host and its credentials."
                            + Containers.advice("rabbitmq")
                            + " To run without RabbitMQ, set tidings.broker.type=postgres or kafka.");
        return parsed(uri);
    }

    /** The error does not show the value, because it holds a password. */
    private static RabbitAddress parsed(String value) {
        try {
            return RabbitAddress.parse(value);
        } catch (ConfigurationException e) {
            throw new InvalidPropertyException(URI_KEY, "cannot be used: " + e.getMessage(), URI_REMEDY);
        }
    }
}
