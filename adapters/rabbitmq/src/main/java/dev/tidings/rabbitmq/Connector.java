package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.SocketConfigurator;
import com.rabbitmq.client.SocketConfigurators;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A factory of connections for one purpose, without the client's own recovery and with a timeout for each wait. */
final class Connector {

    private static final Logger log = LoggerFactory.getLogger(Connector.class);

    private final RabbitAddress address;
    private final @Nullable SSLContext sslContext;
    private final Rotation rotation;
    private final String name;
    private volatile @Nullable Socket socket;

    /** The host of the last attempt. The first is random, so that many instances spread over a cluster. */
    private volatile int tried;

    Connector(RabbitAddress address, String name, @Nullable SSLContext sslContext) {
        this(address, name, sslContext, Rotation.NONE);
    }

    Connector(RabbitAddress address, String name, @Nullable SSLContext sslContext, Rotation rotation) {
        this.address = address;
        this.name = name;
        this.sslContext = sslContext;
        this.rotation = rotation;
        factory(address, sslContext, opened -> {}); // a JVM without TLS fails now, not at each attempt
        this.tried = ThreadLocalRandom.current().nextInt(address.hosts().size());
    }

    /**
     * Tries each host once, beginning after the last one.
     *
     * @param closed true to stop trying
     * @throws IOException if no host accepts the login; a refusal takes precedence over hosts that do not answer
     */
    Connection connect(BooleanSupplier closed) throws IOException, TimeoutException {
        var factory = currentFactory();
        // The client runs one task for each channel at a time, so deliveries keep their order on virtual threads.
        var executor = Executors.newVirtualThreadPerTaskExecutor();
        Exception failure = null;
        for (int i = 0; i < address.hosts().size() && !closed.getAsBoolean(); i++) {
            tried = (tried + 1) % address.hosts().size();
            try {
                var opened =
                        factory.newConnection(executor, List.of(address.hosts().get(tried)), name);
                var its = socket;
                if (its != null && ClientVersion.IN_USE == ClientVersion.UNTESTED) PlainSocket.note(opened, its);
                return opened;
            } catch (IOException | TimeoutException e) {
                log.debug("{}: cannot connect: {} at {}", name, Reason.of(e), host());
                if (failure == null || Refusal.ofConnection(name, failure) == null)
                    failure = address.options().loginByCertificate() ? CertificateLoginException.explaining(e) : e;
            }
        }
        executor.shutdown();
        switch (failure) {
            case IOException io -> throw io;
            case TimeoutException slow -> throw slow;
            case null, default -> throw new IOException("closed");
        }
    }

    private ConnectionFactory currentFactory() throws IOException {
        var timeout = address.options().connectionTimeout();
        var current = rotation.currentSslContext(timeout);
        var factory = factory(address, current == null ? sslContext : current, opened -> socket = opened);
        var credentials = rotation.currentCredentials(timeout);
        if (credentials != null) {
            factory.setUsername(credentials.user());
            factory.setPassword(credentials.password());
        }
        return factory;
    }

    /** Closes the socket of the last connection. Only this frees a thread that hangs in a write. */
    void cut() {
        var last = socket;
        if (last != null) new PlainSocket(last).cut();
    }

    String vhost() {
        return address.vhost();
    }

    /** Returns host and port of the last attempt, without credentials. */
    String host() {
        return RabbitAddress.text(address.hosts().get(tried));
    }

    /** Returns all hosts, without credentials. */
    @Override
    public String toString() {
        return address.toString();
    }

    /**
     * @param opened called with each socket before it connects; it comes first, because hostname verification is added
     *     to it
     */
    private static ConnectionFactory factory(
            RabbitAddress address, @Nullable SSLContext sslContext, SocketConfigurator opened) {
        var factory = ClientVersion.IN_USE.factory();
        factory.setSocketConfigurator(SocketConfigurators.defaultConfigurator().andThen(opened));
        address.configure(factory, sslContext);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setTopologyRecoveryEnabled(false);
        factory.setExceptionHandler(new ClientFaults());
        // The client's limit would close the connection for each large message that the broker delivers. Later code
        // checks sizes.
        factory.setMaxInboundMessageBodySize(Integer.MAX_VALUE);
        factory.setThreadFactory(
                Thread.ofPlatform().daemon().name("tidings-amqp-", 0).factory());
        return factory;
    }
}
