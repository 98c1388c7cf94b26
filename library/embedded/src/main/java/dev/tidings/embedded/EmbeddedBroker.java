package dev.tidings.embedded;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A durable AMQP 0-9-1 broker (Apache Qpid Broker-J) inside this process, reachable on 127.0.0.1 only.
 *
 * <p>The broker confirms a persistent message on a durable queue when the message is on disk. Confirmed messages,
 * durable exchanges, queues and bindings survive {@link #close()} and a killed process. Redelivery flags do not.
 *
 * <p>It ignores unknown arguments of declarations, such as {@code x-queue-type} and others of RabbitMQ.
 *
 * <p>Thread-safe. The broker runs until {@link #close()}. There is no shutdown hook, so the application decides the
 * order in which its parts stop.
 */
public final class EmbeddedBroker implements AutoCloseable {

    private final DataDirectory directory;
    private final Qpid qpid;
    private final String user;
    private final String password;
    private final AtomicBoolean closed = new AtomicBoolean();

    private EmbeddedBroker(DataDirectory directory, Qpid qpid, String user, String password) {
        this.directory = directory;
        this.qpid = qpid;
        this.user = user;
        this.password = password;
    }

    /** Returns the settings of a broker that stores its data in this directory. A missing directory is created. */
    public static Builder at(Path directory) {
        return new Builder(directory);
    }

    /** Returns the address for clients, with user and password. Do not log it. */
    public URI uri() {
        return URI.create("amqp://" + encoded(user) + ":" + encoded(password) + "@" + address());
    }

    public int port() {
        return qpid.port();
    }

    /** Closes all connections and stops the broker, within about 30 seconds. Idempotent. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        try (directory) {
            Uninterrupted.run(qpid::stop);
        }
    }

    /** Returns address and directory, without credentials. */
    @Override
    public String toString() {
        return "EmbeddedBroker[amqp://" + address() + ", " + directory.path() + "]";
    }

    private String address() {
        return LoopbackPort.HOST + ":" + qpid.port();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Settings of an embedded broker. Not thread-safe. */
    public static final class Builder {

        private final Path directory;
        private int port = 5673;
        private String user = "guest";
        private String password = "guest";

        private Builder(Path directory) {
            this.directory = directory;
        }

        /** Sets the port on 127.0.0.1 (default 5673); 0 means any free port. */
        public Builder port(int port) {
            this.port = LoopbackPort.validated(port);
            return this;
        }

        /** Sets the only user that can connect (default guest/guest). */
        public Builder credentials(String user, String password) {
            this.user = Qpid.literal("user", user);
            this.password = Qpid.literal("password", password);
            return this;
        }

        /**
         * Starts the broker. Clients can connect when this method returns.
         *
         * @throws EmbeddedStartException if the port is taken, or the directory is in use, not writable or damaged
         */
        public EmbeddedBroker start() {
            var claimed = DataDirectory.claim(directory);
            try {
                var free = LoopbackPort.available(port, Qpid.LISTENER);
                return new EmbeddedBroker(claimed, Qpid.start(claimed.path(), free, user, password), user, password);
            } catch (RuntimeException e) {
                claimed.close();
                throw e;
            }
        }
    }
}
