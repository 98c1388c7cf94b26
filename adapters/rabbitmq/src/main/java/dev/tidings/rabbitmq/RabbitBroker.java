package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.ConfigurationException;
import dev.tidings.spi.Broker;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A factory for a {@link Broker} on RabbitMQ 3.10 or newer, or on another AMQP 0-9-1 broker with publisher confirms.
 *
 * <p>The broker has two connections, one to publish and one to consume. So a blocked publisher never stops acks.
 */
public final class RabbitBroker {

    private RabbitBroker() {}

    /**
     * Returns the settings of a broker at this address.
     *
     * @param uri {@code amqp://user:password@host:port/vhost}, with the options of {@link RabbitAddress}; with
     *     {@code amqps}, the server's certificate must be trusted and name the host
     * @throws ConfigurationException if the address is not valid; the message does not repeat it, because it may hold a
     *     password
     */
    public static Builder builder(URI uri) {
        return new Builder(RabbitAddress.of(uri));
    }

    /** Returns the settings of a broker at this address, or on a cluster whose nodes are tried in turn. */
    public static Builder builder(RabbitAddress address) {
        return new Builder(address);
    }

    /** Settings of a broker. Each has a default. */
    public static final class Builder {

        private final RabbitAddress address;
        private String connectionName = "tidings";
        private TopologyMode topology = TopologyMode.DECLARE;
        private final Set<String> existingQueues = new LinkedHashSet<>();
        private final Set<String> existingExchanges = new LinkedHashSet<>();
        private Duration confirmTimeout = Duration.ofSeconds(5);
        private int maxInFlight = 256;
        private @Nullable Integer priority;
        private @Nullable SSLContext sslContext;
        private @Nullable Supplier<SSLContext> sslContexts;
        private @Nullable Supplier<RabbitCredentials> credentials;

        private Builder(RabbitAddress address) {
            this.address = address;
        }

        /** Sets whether Tidings declares exchanges, queues and bindings (default {@link TopologyMode#DECLARE}). */
        public Builder topology(TopologyMode topology) {
            this.topology = topology;
            return this;
        }

        /**
         * Adds queues that Tidings uses as they are, with any type and arguments. It never creates them: a missing one
         * is a {@linkplain Broker#conditions() condition} until its owner declares it. Name {@code <queue>.dlq} too, if
         * it exists.
         *
         * <p>The queue's own settings decide whether the broker can lose a message. An ordered subscription needs a
         * queue with a single active consumer; otherwise the start fails.
         *
         * <p>Tidings finds that argument by declarations that the broker refuses and logs. This needs
         * {@link TopologyMode#DECLARE} and the permission to configure. It may fail if queue, vhost and the value of
         * one argument have more than about 70 bytes together.
         *
         * <p>Without a store, a failing message goes round for ever if the {@code .dlq} returns its messages after a
         * TTL.
         *
         * @throws ConfigurationException if a name is empty or has more than 255 bytes
         */
        public Builder existingQueues(String... names) {
            existingQueues.addAll(valid("queue", names));
            return this;
        }

        /**
         * Adds exchanges that Tidings uses as they are, with any type and arguments. It never creates them: a missing
         * one is a {@linkplain Broker#conditions() condition} until its owner declares it.
         *
         * <p>Tidings binds its own queues to them. It adds no binding between an existing exchange and an
         * {@linkplain #existingQueues existing queue}.
         *
         * <p>A fanout or headers exchange sends all its messages to such a queue; to filter by headers, bind an
         * existing queue yourself. A direct exchange does not match patterns.
         *
         * @throws ConfigurationException if a name is empty or has more than 255 bytes
         */
        public Builder existingExchanges(String... names) {
            existingExchanges.addAll(valid("exchange", names));
            return this;
        }

        private static List<String> valid(String kind, String... names) {
            for (var name : names)
                if (name.isEmpty() || name.getBytes(UTF_8).length > 255)
                    throw new ConfigurationException(
                            "The name of an existing " + kind + " must have 1 to 255 bytes, unlike '" + name + "'.");
            return List.of(names);
        }

        /**
         * Sets the name of the connections in the broker's management UI (default {@code tidings}):
         * {@code <name> publishing} and {@code <name> consuming}.
         */
        public Builder connectionName(String connectionName) {
            this.connectionName = connectionName;
            return this;
        }

        /** Sets how long a publish waits for its confirm before its outcome is unknown (default 5 s). */
        public Builder confirmTimeout(Duration confirmTimeout) {
            if (confirmTimeout.isNegative() || confirmTimeout.isZero())
                throw new ConfigurationException("The confirm timeout must be positive, not " + confirmTimeout + ".");
            this.confirmTimeout = confirmTimeout;
            return this;
        }

        /** Sets how many publishes can wait for their confirms at the same time (default 256). Further ones block. */
        public Builder maxInFlight(int maxInFlight) {
            if (maxInFlight < 1)
                throw new ConfigurationException(
                        "The limit of publishes in flight must be at least 1, not " + maxInFlight + ".");
            this.maxInFlight = maxInFlight;
            return this;
        }

        /**
         * Sets the AMQP priority of all messages, 0 to 255 (default none). Set 0 beside Spring AMQP, which sends 0: from
         * RabbitMQ 4.3 on, a message without a priority counts as 4 in a quorum queue, and overtakes those.
         */
        public Builder priority(int priority) {
            if (priority < 0 || priority > 255)
                throw new ConfigurationException("The priority of messages must be 0 to 255, not " + priority + ".");
            this.priority = priority;
            return this;
        }

        /** Sets the trusted certificates and the client's certificate for {@code amqps} (default the JVM's). */
        public Builder sslContext(SSLContext sslContext) {
            this.sslContext = sslContext;
            this.sslContexts = null;
            return this;
        }

        /**
         * Replaces {@link #sslContext(SSLContext)} for certificates that rotate. Tidings calls the supplier as it calls
         * that of {@link #credentials(Supplier)}.
         */
        public Builder sslContexts(Supplier<SSLContext> sslContexts) {
            this.sslContext = null;
            this.sslContexts = sslContexts;
            return this;
        }

        /**
         * Replaces user and password of the address with credentials that rotate. Tidings calls the supplier before each
         * attempt to connect. Open connections keep their login.
         *
         * @param credentials must be thread-safe. If it throws, returns null or exceeds the address's
         *     {@code connection_timeout}, Tidings tries again later. The log has the class of its exception, but not the
         *     text
         */
        public Builder credentials(Supplier<RabbitCredentials> credentials) {
            this.credentials = credentials;
            return this;
        }

        /**
         * Returns the broker, which is not started yet.
         *
         * @throws ConfigurationException if there is an SSLContext for an {@code amqp} address, or a supplier of
         *     credentials for a login by certificate
         */
        public Broker build() {
            if ((sslContext != null || sslContexts != null) && !address.isSecure())
                throw new ConfigurationException(
                        "There is an SSLContext, but the broker's address begins with amqp, which has no TLS."
                                + " Use amqps, or remove the SSLContext.");
            if (credentials != null && address.options().loginByCertificate())
                throw new ConfigurationException(
                        "There is a supplier of credentials, but the broker's address has auth_mechanism=external, which"
                                + " uses no password. Remove one of them.");
            var rotation = new Rotation(credentials, sslContexts);
            return new AmqpBroker(
                    purpose -> new Connector(address, connectionName + " " + purpose, sslContext, rotation),
                    topology,
                    new ExistingParts(existingQueues, existingExchanges),
                    new PublishingSide.Limits(confirmTimeout, maxInFlight),
                    priority);
        }
    }
}
