package dev.tidings.torture.world;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** A plain AMQP subscriber that counts transfers that are published more than once. */
final class AmqpWitness implements Witness {

    private final Connection connection;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final AtomicInteger repeated = new AtomicInteger();

    private AmqpWitness(Connection connection) {
        this.connection = connection;
    }

    /** Subscribes. The witness sees every message that is published after the return. */
    static AmqpWitness of(URI broker, BoundQueue watched) throws IOException {
        try {
            var factory = new ConnectionFactory();
            factory.setUri(broker);
            factory.setAutomaticRecoveryEnabled(false);
            var witness = new AmqpWitness(factory.newConnection("witness"));
            witness.watch(watched);
            return witness;
        } catch (GeneralSecurityException | TimeoutException e) {
            throw new IOException("the witness cannot watch", e);
        }
    }

    private void watch(BoundQueue watched) throws IOException {
        var channel = connection.createChannel();
        var queue = channel.queueDeclare().getQueue(); // deleted with the connection
        channel.queueBind(queue, watched.exchange(), watched.routingKey());
        channel.basicConsume(
                queue,
                true,
                (tag, message) -> {
                    if (!seen.add(message.getProperties().getMessageId())) repeated.incrementAndGet();
                },
                tag -> {});
    }

    @Override
    public long repeated() {
        return repeated.get();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
