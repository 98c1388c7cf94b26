package dev.tidings.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.spi.QueueDepth;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A query for the number of messages in queues, on a separate channel. */
final class QueueDepths {

    private static final Logger log = LoggerFactory.getLogger(QueueDepths.class);

    private final Connection connection;
    private final Map<String, QueueDepth> depths = new HashMap<>();
    private @Nullable Channel channel;

    private QueueDepths(Connection connection) {
        this.connection = connection;
    }

    /** Returns the depths, without queues for which the broker gives no answer. */
    static Map<String, QueueDepth> ask(Connection connection, Collection<String> queues) {
        return ask(connection, queues, UnaryOperator.identity());
    }

    /** @param addresses gives the broker's name for a queue */
    static Map<String, QueueDepth> ask(
            Connection connection, Collection<String> queues, UnaryOperator<String> addresses) {
        var asked = new QueueDepths(connection);
        try {
            for (var queue : queues) asked.ask(queue, addresses.apply(queue));
        } catch (IOException | ShutdownSignalException e) {
            log.debug("cannot read the queue depths: {}", Reason.of(e));
        } finally {
            asked.close();
        }
        return asked.depths;
    }

    /** Asks for one queue. The broker closes the channel if the queue does not exist. */
    private void ask(String queue, String address) throws IOException {
        var open = channel;
        if (open == null || !open.isOpen()) open = Channels.open(connection);
        channel = open;
        try {
            var answer = open.queueDeclarePassive(address);
            depths.put(queue, new QueueDepth(answer.getMessageCount(), answer.getConsumerCount()));
        } catch (IOException | ShutdownSignalException e) {
            if (Refusal.of(e) == null || !connection.isOpen()) throw e;
        }
    }

    private void close() {
        try {
            if (channel != null) channel.abort();
        } catch (IOException e) {
            log.debug("channel closed: {}", Reason.of(e));
        }
    }
}
