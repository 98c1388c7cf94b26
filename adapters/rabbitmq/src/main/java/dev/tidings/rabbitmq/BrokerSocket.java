package dev.tidings.rabbitmq;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.SocketConfigurator;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The socket that the client sees, in front of the real one with or without TLS. The client reads
 * {@link ReadableFrames} from it, and writes to {@link GatheredWrites}. It has only the methods that the client calls.
 */
final class BrokerSocket extends Socket implements Gathering {

    /** The client's API does not tell the socket of a connection. */
    private static final Map<Connection, Gathering> OF_CONNECTION = Collections.synchronizedMap(new WeakHashMap<>());

    private final Socket real;
    private volatile @Nullable ReadableFrames input;
    private volatile @Nullable GatheredWrites output;

    private BrokerSocket(Socket real) throws SocketException {
        super((SocketImpl) null);
        this.real = real;
    }

    /**
     * Makes a factory use these sockets. Call it after the factory has its settings for TLS.
     *
     * @param created called with each socket before it connects
     */
    static void install(ConnectionFactory factory, Consumer<BrokerSocket> created) {
        var real = factory.isSSL()
                ? requireNonNull(factory.getSocketFactory(), "the client's sockets for TLS")
                : requireNonNullElseGet(factory.getSocketFactory(), SocketFactory::getDefault);
        factory.setSocketFactory(new Factory(real, factory.getSocketConfigurator(), created));
        // The configurator verifies the host name only if it sees the real socket, so our factory calls it.
        factory.setSocketConfigurator(socket -> {});
    }

    static Gathering of(Connection connection) {
        return OF_CONNECTION.getOrDefault(connection, NONE);
    }

    void belongsTo(Connection connection) {
        OF_CONNECTION.put(connection, this);
    }

    @Override
    public void gather() {
        getOutputStream().gather();
    }

    @Override
    public void release() throws IOException {
        getOutputStream().release();
    }

    @Override
    public void cut() {
        try (real) {
            real.setSoLinger(true, 0); // otherwise, TLS waits for the writing thread to say goodbye
        } catch (IOException e) {
            // The socket is closed.
        }
    }

    @Override
    public void connect(SocketAddress address, int timeout) throws IOException {
        real.connect(address, timeout);
        input = new ReadableFrames(real.getInputStream());
        output = new GatheredWrites(real.getOutputStream());
    }

    @Override
    public InputStream getInputStream() {
        return requireNonNull(input, "not connected");
    }

    @Override
    public GatheredWrites getOutputStream() {
        return requireNonNull(output, "not connected");
    }

    @Override
    public InetAddress getInetAddress() {
        return real.getInetAddress();
    }

    @Override
    public int getPort() {
        return real.getPort();
    }

    @Override
    public InetAddress getLocalAddress() {
        return real.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
        return real.getLocalPort();
    }

    @Override
    public int getSoTimeout() throws SocketException {
        return real.getSoTimeout();
    }

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        real.setSoTimeout(millis);
    }

    @Override
    public void setSoLinger(boolean on, int seconds) throws SocketException {
        real.setSoLinger(on, seconds);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }

    /** Creates only unconnected sockets, because the client connects them itself. */
    private static final class Factory extends SocketFactory {

        private final SocketFactory real;
        private final SocketConfigurator configurator;
        private final Consumer<BrokerSocket> created;

        Factory(SocketFactory real, SocketConfigurator configurator, Consumer<BrokerSocket> created) {
            this.real = real;
            this.configurator = configurator;
            this.created = created;
        }

        @Override
        public Socket createSocket() throws IOException {
            var socket = new BrokerSocket(real.createSocket());
            created.accept(socket);
            configurator.configure(socket.real);
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }
    }
}
