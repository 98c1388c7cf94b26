package dev.tidings.operations.access;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.ConfigurationException;
import dev.tidings.rabbitmq.RabbitAddress;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.rabbitmq.RabbitCredentials;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The address of the broker, with credentials. */
public final class BrokerAccess {

    private static final int START_SECONDS = 30;

    private final RabbitAddress address;
    private final ConnectionFactory factory;
    private final @Nullable Supplier<RabbitCredentials> credentials;
    private final @Nullable Supplier<SSLContext> sslContexts;

    private BrokerAccess(
            RabbitAddress address,
            @Nullable Supplier<RabbitCredentials> credentials,
            @Nullable Supplier<SSLContext> sslContexts) {
        this.address = address;
        this.factory = address.configure(new ConnectionFactory());
        this.credentials = credentials;
        this.sslContexts = sslContexts;
        factory.setAutomaticRecoveryEnabled(false);
    }

    public static BrokerAccess of(String uri) throws UnreachableException {
        try {
            return new BrokerAccess(RabbitAddress.parse(uri), null, null);
        } catch (ConfigurationException e) { // its message contains no password
            throw new UnreachableException("TIDINGS_BROKER_URI", "cannot be read", String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the access of an application, whose secrets may change. It asks for them before each connection.
     *
     * @param credentials null for those of the address
     * @param sslContexts null for the JVM's certificates, and without TLS
     */
    public static BrokerAccess of(
            RabbitAddress address,
            @Nullable Supplier<RabbitCredentials> credentials,
            @Nullable Supplier<SSLContext> sslContexts) {
        return new BrokerAccess(address, credentials, sslContexts);
    }

    private ConnectionFactory withCurrentSecrets() throws UnreachableException {
        var current = factory.clone();
        try {
            if (sslContexts != null) current.useSslProtocol(sslContexts.get()); // the check of the host name stays
            if (credentials != null) {
                var login = credentials.get();
                current.setUsername(login.user());
                current.setPassword(login.password());
            }
            return current;
        } catch (RuntimeException e) { // only its class: a parser's error quotes its input, which is the secret
            throw new UnreachableException(
                    address(),
                    "the application gives no credentials or certificates: "
                            + e.getClass().getName(),
                    "Repair their source.");
        }
    }

    /** Tries the hosts in turn. If all fail, it reports a refused login rather than a host that is down. */
    public Connection connect() throws UnreachableException {
        var current = withCurrentSecrets();
        Exception failure = new IOException("it names no host");
        for (var host : address.hosts()) {
            try {
                return current.newConnection(List.of(host), "tidings doctor");
            } catch (IOException | TimeoutException e) {
                if (!BrokerReason.isRefusal(failure)) failure = e;
            }
        }
        throw new UnreachableException(address(), BrokerReason.of(failure), BrokerReason.remedy(failure));
    }

    /** Returns a connected broker, which the caller closes. */
    public Broker start() throws UnreachableException {
        connect().abort(); // a broker would try again, instead of telling why it fails
        var builder = RabbitBroker.builder(address).connectionName("tidings queues");
        if (credentials != null) builder.credentials(credentials);
        if (sslContexts != null) builder.sslContexts(sslContexts);
        var broker = builder.build();
        try {
            broker.start();
            broker.declare(Topology.empty())
                    .toCompletableFuture()
                    .orTimeout(START_SECONDS, TimeUnit.SECONDS)
                    .join();
            return broker;
        } catch (CompletionException e) {
            broker.close();
            throw new UnreachableException(address(), BrokerReason.of(e), BrokerReason.remedy(e));
        }
    }

    /** Returns hosts, ports and vhost, without credentials. */
    public String address() {
        return address.toString();
    }

    public String vhost() {
        return factory.getVirtualHost();
    }

    /** Returns user and password for HTTP basic authentication. */
    String basicCredentials() {
        var both = factory.getUsername() + ":" + factory.getPassword();
        return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    }
}
