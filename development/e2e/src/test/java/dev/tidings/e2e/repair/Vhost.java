package dev.tidings.e2e.repair;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.UUID;

/** A vhost of the shared RabbitMQ, which becomes the broker of a company. */
final class Vhost {

    private final RabbitNode node = RabbitNode.shared();
    private final String name = "healing-" + UUID.randomUUID();
    private final URI uri = URI.create("amqp://guest:guest@127.0.0.1:" + node.port() + "/" + name);
    private final String rights;

    interface Work {
        void with(Channel channel) throws IOException;
    }

    Vhost(Company company, String rights) {
        this.rights = rights;
        add();
        company.use(() -> RabbitBroker.builder(uri).build());
    }

    private void add() {
        node.ctl("add_vhost", name);
        node.ctl("set_permissions", "-p", name, "guest", rights, rights, rights);
    }

    URI uri() {
        return uri;
    }

    void setPolicy(String queue, String definition) {
        node.ctl("set_policy", "-p", name, "--apply-to", "queues", queue, "^" + queue + "$", definition);
    }

    /** Declares a queue for the orders, as an import of definitions or another program would. */
    void declare(String queue) throws Exception {
        with(channel -> {
            channel.exchangeDeclare("order.events", "topic", true);
            channel.queueDeclare(
                    queue, true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000));
            channel.queueBind(queue, "order.events", "order.placed");
        });
    }

    void loseAllData() {
        node.ctl("delete_vhost", name);
        add();
    }

    Connection connect() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(uri);
        return factory.newConnection();
    }

    void with(Work work) throws Exception {
        try (var connection = connect()) {
            work.with(connection.createChannel());
        }
    }
}
