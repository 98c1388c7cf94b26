package dev.tidings.torture.world;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.testkit.rabbit.RabbitCluster;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/** The broker nodes, with the actions of an operator. Thread-safe. */
public final class Brokers implements QueueServer, Bindings, Erasable {

    private final RabbitCluster cluster;

    Brokers(int nodes) {
        cluster = RabbitCluster.start(nodes);
    }

    public List<RabbitNode> nodes() {
        return cluster.nodes();
    }

    /** Returns an address without a proxy. */
    public URI uri() {
        return nodes().getFirst().uri();
    }

    public RabbitNode leader(BoundQueue queue) {
        return nodes().size() == 1 ? nodes().getFirst() : cluster.leader(queue.queue());
    }

    @Override
    public FaultProxy proxy(String name, int process) throws IOException {
        return new FaultProxy(name, nodes().get(process % nodes().size())::port, Protocol.AMQP);
    }

    @Override
    public URI uriThrough(FaultProxy proxy) {
        return URI.create("amqp://guest:guest@127.0.0.1:" + proxy.port());
    }

    @Override
    public Witness witness(BoundQueue queue) throws IOException {
        return AmqpWitness.of(uri(), queue);
    }

    @Override
    public Tap tap(BoundQueue queue) {
        return new Tap() {
            @Override
            public void declare() throws IOException, TimeoutException {
                perform(channel -> {
                    channel.exchangeDeclare(queue.exchange(), "topic", true);
                    channel.queueDeclare(QUEUE, true, false, false, Map.of());
                    channel.queueBind(QUEUE, queue.exchange(), queue.routingKey());
                });
            }

            @Override
            public List<byte[]> read() throws IOException, TimeoutException {
                var bodies = new ArrayList<byte[]>();
                perform(channel -> {
                    for (var next = channel.basicGet(QUEUE, true); next != null; next = channel.basicGet(QUEUE, true))
                        bodies.add(next.getBody());
                });
                return bodies;
            }

            @Override
            public void close() {
                nodes().getFirst().ctl("delete_queue", QUEUE);
            }
        };
    }

    @Override
    public void erase() {
        var node = nodes().getFirst();
        node.ctl("delete_vhost", "/");
        node.ctl("add_vhost", "/");
        node.ctl("set_permissions", "-p", "/", "guest", ".*", ".*", ".*");
    }

    @Override
    public void bind(BoundQueue queue, boolean bound) throws IOException, TimeoutException {
        perform(channel -> {
            if (bound) channel.queueBind(queue.queue(), queue.exchange(), queue.routingKey());
            else channel.queueUnbind(queue.queue(), queue.exchange(), queue.routingKey());
        });
    }

    /**
     * Sets the permissions of the services, as regular expressions for {@code rabbitmqctl set_permissions}. Also closes
     * their connections, because an open channel keeps its old permissions.
     */
    public void permit(String configure, String write, String read) {
        var node = nodes().getFirst();
        node.ctl("set_permissions", "-p", "/", "guest", configure, write, read);
        node.ctl("close_all_connections", "-p", "/", "permissions changed");
    }

    /** Sets a policy for one queue. It has the name of the queue. */
    public void setPolicy(BoundQueue queue, String definition) {
        var pattern = "^" + queue.queue().replace(".", "\\.") + "$";
        nodes().getFirst().ctl("set_policy", "--apply-to", "queues", queue.queue(), pattern, definition);
    }

    public void clearPolicy(BoundQueue queue) {
        nodes().getFirst().ctl("clear_policy", queue.queue());
    }

    @Override
    public boolean hasAllQueues(List<String> queues) {
        try {
            perform(channel -> {
                for (var queue : queues) channel.queueDeclarePassive(queue);
            });
            return true;
        } catch (IOException | TimeoutException notYet) {
            return false;
        }
    }

    @Override
    public void prepare(Population population) throws IOException, TimeoutException {
        perform(channel -> {
            for (var queue : population.targets().all()) channel.queueDelete(queue);
        });
    }

    @Override
    public Map<String, Long> depths() {
        var depths = new TreeMap<String, Long>();
        nodes().getFirst().ctl("list_queues", "name", "messages").lines().forEach(line -> {
            var words = line.split("\t", -1);
            if (words.length == 2 && !words[1].isEmpty()) depths.put(words[0], Long.parseLong(words[1]));
        });
        return depths;
    }

    @Override
    public int duplicate(BoundQueue queue, int most) throws IOException, TimeoutException, InterruptedException {
        try (var connection = connect()) {
            return Copies.publish(connection.createChannel(), queue.queue(), most);
        }
    }

    private interface Step {
        void on(Channel channel) throws IOException;
    }

    private Connection connect() throws IOException, TimeoutException {
        var factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(false);
        factory.setHandshakeTimeout(5_000);
        factory.setChannelRpcTimeout(10_000);
        factory.setHost("127.0.0.1");
        factory.setPort(nodes().getFirst().port());
        return factory.newConnection("torture");
    }

    private void perform(Step step) throws IOException, TimeoutException {
        try (var connection = connect();
                var channel = connection.createChannel()) {
            step.on(channel);
        } catch (ShutdownSignalException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
