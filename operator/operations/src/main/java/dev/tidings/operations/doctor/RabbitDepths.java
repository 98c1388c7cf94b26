package dev.tidings.operations.doctor;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.operations.flow.Depth;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The depths of queues on RabbitMQ, which does not report ages. */
final class RabbitDepths {

    private static final int LONGEST_NAME = 255;

    private RabbitDepths() {}

    /** Asks for each queue, and changes nothing. It leaves out the queues that the broker's user may not ask for. */
    static Map<String, Depth> of(Collection<String> queues, Connection broker) throws IOException {
        var depths = new HashMap<String, Depth>();
        var channel = open(broker);
        try {
            for (var queue : queues) {
                if (queue.isEmpty() || queue.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) continue;
                if (!channel.isOpen()) channel = open(broker); // each refusal closes it
                ask(queue, channel, depths);
            }
        } finally {
            channel.abort();
        }
        return Map.copyOf(depths);
    }

    private static void ask(String queue, Channel channel, Map<String, Depth> depths) throws IOException {
        try {
            var answer = channel.queueDeclarePassive(queue);
            depths.put(queue, new Depth(true, answer.getMessageCount(), answer.getConsumerCount(), null));
        } catch (IOException e) {
            if (!(e.getCause() instanceof ShutdownSignalException signal
                    && signal.getReason() instanceof AMQP.Channel.Close close)) throw e;
            if (close.getReplyCode() == AMQP.NOT_FOUND) depths.put(queue, Depth.MISSING);
        }
    }

    private static Channel open(Connection broker) throws IOException {
        var channel = broker.createChannel();
        if (channel == null) throw new IOException("the connection has no channel left");
        return channel;
    }
}
