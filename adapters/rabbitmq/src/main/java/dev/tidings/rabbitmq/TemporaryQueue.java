package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Consumer;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queues of one temporary consumer: a new one for each channel. The broker deletes each with its consumer or its
 * connection. No name is used twice, because the broker may still hold the last queue for a dead connection.
 * Thread-safe.
 */
final class TemporaryQueue {

    private static final Logger log = LoggerFactory.getLogger(TemporaryQueue.class);

    /** A vhost may have another default type, and only classic queues can be exclusive. */
    private static final Map<String, Object> CLASSIC = Map.of("x-queue-type", "classic");

    /** With {@code .tmp-}, these digits fill the 15 bytes that a name of 240 leaves in a short string. */
    private static final int DIGITS = 10;

    private final String name;
    private final Set<Topology.Binding> bindings;
    private final TemporaryConsumer consumer;
    private volatile @Nullable Created last;

    private record Created(String address, Channel channel) {}

    TemporaryQueue(String name, Set<Topology.Binding> bindings, TemporaryConsumer consumer) {
        this.name = name;
        this.bindings = Set.copyOf(bindings);
        this.consumer = consumer;
    }

    /** Returns the broker's name for the current queue; null if there is none. */
    @Nullable
    String address() {
        var created = last;
        return created != null && created.channel().isOpen() ? created.address() : null;
    }

    /**
     * Creates a queue, consumes it, and binds it. The bindings come last, so that no queue fills without a consumer.
     *
     * @return the tag of the consumer
     */
    String consumeOn(Channel channel, Consumer receiver) throws IOException {
        var address = name + ".tmp-"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), DIGITS);
        // RabbitMQ 4.3 refuses a queue that is neither durable nor exclusive.
        channel.queueDeclare(address, false, true, true, CLASSIC);
        var tag = consume(channel, address, receiver);
        for (var binding : bindings) channel.queueBind(address, binding.exchange(), binding.pattern());
        last = new Created(address, channel);
        consumer.created(address);
        channel.addShutdownListener(signal -> consumer.lost(address)); // called at once if the channel is closed
        return tag;
    }

    private static String consume(Channel channel, String address, Consumer receiver) throws IOException {
        try {
            return channel.basicConsume(address, false, receiver);
        } catch (IOException e) {
            delete(channel.getConnection(), address);
            throw e;
        }
    }

    /** A queue that never had a consumer stays until its connection ends. Each attempt would add one. */
    private static void delete(Connection connection, String address) {
        try (var channel = Channels.open(connection)) {
            channel.queueDelete(address);
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            log.debug("{}: not deleted; it ends with its connection: {}", address, Reason.of(e));
        }
    }

    /** Returns the refusal's text without the random digits, so that a repeated refusal is the same condition. */
    String reason(Refusal refusal) {
        return refusal.reason().replaceAll("\\.tmp-\\p{XDigit}{" + DIGITS + "}", ".tmp-*");
    }

    String remedy(int code) {
        return switch (code) {
            case AMQP.ACCESS_REFUSED ->
                "Give the user configure, write and read permission on the queues " + name + ".tmp-*"
                        + (bindings.isEmpty() ? "" : ", and read permission on their exchanges")
                        + ". Each instance declares its own queue, also if topology is verify or off";
            case AMQP.NOT_FOUND -> "It begins as soon as the exchange exists";
            default -> "Tidings tries again; see the broker's log";
        };
    }
}
