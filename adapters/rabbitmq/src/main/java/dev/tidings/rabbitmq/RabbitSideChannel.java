package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerRefusalException;
import dev.tidings.TidingsException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.SideChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks and answers on channels of their own, so that a missing right does not disturb any other message. Thread-safe. */
final class RabbitSideChannel implements SideChannel {

    private static final Logger log = LoggerFactory.getLogger(RabbitBroker.class);

    private static final String QUEUE = "tidings.healing.";
    private static final Duration CONFIRMS_WITHIN = Duration.ofSeconds(5);

    /** The broker does not tell a listener that somebody has deleted its exchange. */
    private static final Duration BINDS_EVERY = Duration.ofSeconds(45);

    /** A vhost may have another default type. A listener that is stuck must not fill the broker. */
    private static final Map<String, Object> ARGUMENTS =
            Map.of("x-queue-type", "classic", "x-max-length-bytes", 64 << 20);

    private final Supplier<@Nullable Connection> connection;
    private final TopologyMode mode;
    private final ReentrantLock sending = new ReentrantLock();
    private final Set<String> declared = new HashSet<>(); // guarded by sending, like the next field
    private @Nullable Channel sender;

    RabbitSideChannel(Supplier<@Nullable Connection> connection, TopologyMode mode) {
        this.connection = connection;
        this.mode = mode;
    }

    private Channel open() throws IOException {
        var current = connection.get();
        if (current == null) throw new UnavailableException("not connected to the broker");
        return Channels.open(current);
    }

    private void declare(Channel channel, String exchange) throws IOException {
        if (mode == TopologyMode.DECLARE) new TopologyPart.Exchange(exchange).declare(channel);
    }

    @Override
    public boolean send(String exchange, String key, byte[] body) {
        sending.lock();
        try {
            var channel = sender();
            if (declared.add(exchange)) declare(channel, exchange);
            channel.basicPublish(exchange, key, null, body);
            channel.waitForConfirms(CONFIRMS_WITHIN.toMillis()); // only a wait shows a refusal
            return true;
        } catch (IOException | ShutdownSignalException | TimeoutException e) {
            abort(sender);
            var refusal = Refusal.of(e);
            if (refusal != null && refusal.reason().contains("message size")) return false;
            throw failure(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("interrupted", e);
        } finally {
            sending.unlock();
        }
    }

    private Channel sender() throws IOException {
        if (sender != null && sender.isOpen()) return sender;
        declared.clear();
        sender = open();
        sender.confirmSelect();
        return sender;
    }

    /** A missing exchange needs a person only if the service may not declare it. */
    private TidingsException failure(Exception cause) {
        var refusal = Refusal.of(cause);
        boolean lasts = refusal != null
                && refusal.code() != Refusal.NO_ANSWER
                && (refusal.code() != AMQP.NOT_FOUND || mode != TopologyMode.DECLARE);
        return lasts
                ? new BrokerRefusalException(Reason.of(cause), cause)
                : new UnavailableException(Reason.of(cause), cause);
    }

    private static void abort(@Nullable Channel channel) {
        try {
            if (channel != null && channel.isOpen()) channel.abort();
        } catch (IOException e) {
            log.debug("side channel closed: {}", Reason.of(e));
        }
    }

    @Override
    public String grants(Set<String> read, Set<String> written) {
        var all = new TreeSet<>(read);
        all.addAll(written);
        return (mode == TopologyMode.DECLARE
                        ? "Give the user configure permission on the exchanges " + all + ", "
                        : "Declare the durable topic exchanges " + all + ". Give the user ")
                + "read permission on " + read + ", write permission on " + written
                + ", and all three on the queues " + QUEUE + "*.";
    }

    @Override
    public Listener listener(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
        return new Queue(exchanges, key, receiver);
    }

    private final class Queue implements Listener {

        private final Set<String> exchanges;
        private final String key;
        private final BiConsumer<String, byte[]> receiver;
        private @Nullable Channel channel;
        private volatile boolean isCancelled;
        private final String id =
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        private String address = "";
        private long boundAt;

        Queue(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
            this.exchanges = exchanges;
            this.key = key;
            this.receiver = receiver;
        }

        @Override
        public boolean connect() {
            try {
                if (channel == null || !channel.isOpen() || isCancelled) bind(consume());
                else if (System.nanoTime() - boundAt > BINDS_EVERY.toNanos()) bind(channel);
                return true;
            } catch (IOException | ShutdownSignalException e) {
                close();
                throw failure(e);
            }
        }

        /** The broker deletes the queue with its consumer. Its name stays for one connection, so refused attempts leave only one. */
        private Channel consume() throws IOException {
            close();
            var opened = open();
            channel = opened;
            isCancelled = false;
            address = QUEUE + key + ".tmp-"
                    + HexFormat.of().toHexDigits(opened.getConnection().hashCode()) + "-" + id;
            opened.queueDeclare(address, false, true, true, ARGUMENTS);
            opened.basicConsume(
                    address,
                    true,
                    (tag, delivery) -> receiver.accept(delivery.getEnvelope().getExchange(), delivery.getBody()),
                    tag -> isCancelled = true);
            return opened;
        }

        private void bind(Channel open) throws IOException {
            for (var exchange : exchanges) {
                declare(open, exchange);
                for (var each : List.of(key, TO_ALL)) open.queueBind(address, exchange, each);
            }
            boundAt = System.nanoTime();
        }

        @Override
        public void close() {
            abort(channel);
        }
    }
}
