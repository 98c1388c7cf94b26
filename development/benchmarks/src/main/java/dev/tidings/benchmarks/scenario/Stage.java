package dev.tidings.benchmarks.scenario;

import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.net.URI;
import java.util.Map;

/** A private broker node with the queue that all contenders use. The queue has the same settings as Tidings' own. */
public final class Stage implements AutoCloseable {

    private static final Map<String, Object> QUORUM =
            Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000);

    private static final long LARGE_LOG = 8L << 30;

    private final RabbitNode node;
    private final Connection connection;
    private final Channel channel;

    private Stage(RabbitNode node, Connection connection, Channel channel) {
        this.node = node;
        this.connection = connection;
        this.channel = channel;
    }

    public static Stage open() throws Exception {
        return on(RabbitNode.start());
    }

    /**
     * Starts a broker that does not roll over its write-ahead log during the measurement. By default it does so every
     * 512 MiB, which delays all messages for some hundred milliseconds and distorts the 99th percentile.
     */
    static Stage withoutRollOver() throws Exception {
        return on(RabbitNode.builder()
                .config("raft.wal_max_size_bytes = " + LARGE_LOG)
                .start());
    }

    private static Stage on(RabbitNode node) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        var connection = factory.newConnection();
        var channel = connection.createChannel();
        channel.exchangeDeclare(Load.EXCHANGE, BuiltinExchangeType.TOPIC, true);
        channel.queueDeclare(Load.QUEUE, true, false, false, QUORUM);
        channel.queueBind(Load.QUEUE, Load.EXCHANGE, Load.ROUTING_KEY);
        return new Stage(node, connection, channel);
    }

    public URI uri() {
        return node.uri();
    }

    /** Creates a virtual host, for contenders whose queues have the same names as those of others. */
    URI virtualHost(String name) {
        node.ctl("add_vhost", name);
        node.ctl("set_permissions", "-p", name, uri().getUserInfo().split(":", -1)[0], ".*", ".*", ".*");
        return uri().resolve("/" + name);
    }

    public void declare(String queue) throws IOException {
        channel.queueDeclare(queue, true, false, false, QUORUM);
    }

    public void purge() throws IOException {
        channel.queuePurge(Load.QUEUE);
    }

    /**
     * Empties the queue after a consumer has left. Messages without an ack are back in it, which is an error for
     * Tidings.
     */
    void clear(Library library) throws IOException {
        long left = channel.messageCount(Load.QUEUE);
        if (left > 0 && library.isOurs())
            throw new BenchException(left + " messages are still in the queue, although they should have been acked.");
        purge();
    }

    @Override
    public void close() throws IOException {
        connection.close();
        node.close();
    }
}
