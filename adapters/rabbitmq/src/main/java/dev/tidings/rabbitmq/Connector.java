package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.AMQConnection;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
    private volatile @Nullable BrokerSocket socket;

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
                if (its != null) its.belongsTo(opened);
                acceptLargerFrames(opened);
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

    /**
     * A broker cannot split the headers of a message, so headers from other ways in may exceed the agreed size of a frame.
     * The client would close the connection at each delivery of that message. Its API has no setting for this limit.
     */
    private static void acceptLargerFrames(Connection connection) {
        int agreed = connection.getFrameMax();
        try {
            if (agreed > 0 && connection instanceof AMQConnection known)
                known.getFrameHandler().setFrameMax(Math.max(agreed, ReadableFrames.LONGEST_HEADER));
        } catch (LinkageError e) {
            // The clients of Spring Boot 3.5 to 4.1 have neither the method nor the limit.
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
        if (last != null) last.cut();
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

    /** @param opened called with each socket before it connects */
    private static ConnectionFactory factory(
            RabbitAddress address, @Nullable SSLContext sslContext, Consumer<BrokerSocket> opened) {
        var factory = address.configure(new ConnectionFactory(), sslContext);
        BrokerSocket.install(factory, opened);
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
