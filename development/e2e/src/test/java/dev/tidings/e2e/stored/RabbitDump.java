package dev.tidings.e2e.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** A virtual host whose definitions and messages go to a file and back. A restored message is no redelivery. */
final class RabbitDump implements Transport.Server {

    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    record Contents(List<Exchange> exchanges, List<Queue> queues, List<Binding> bindings, List<Waiting> messages) {}

    /** @param internal null before format 6 */
    record Exchange(
            String name,
            String type,
            boolean durable,
            boolean autoDelete,
            @Nullable Boolean internal,
            Map<String, Object> arguments) {}

    record Queue(String name, boolean durable, boolean autoDelete, Map<String, Object> arguments) {}

    record Binding(String source, String destination, String routingKey) {}

    /**
     * @param queue null before format 5, whose messages all wait where their routes lead
     * @param header the AMQP header frame in Base64, which keeps the type of each value
     * @param body one character for each byte
     */
    record Waiting(@Nullable String queue, String exchange, String routingKey, String header, String body) {

        static Waiting of(String queue, Delivery got) throws IOException {
            var frame = got.getProperties().toFrame(0, got.getBody().length);
            return new Waiting(
                    queue,
                    got.getEnvelope().getExchange(),
                    got.getEnvelope().getRoutingKey(),
                    Base64.getEncoder().encodeToString(frame.getPayload()),
                    new String(got.getBody(), ISO_8859_1));
        }

        BasicProperties properties() throws IOException {
            var frame = new DataInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(header)));
            frame.skipNBytes(Short.BYTES); // the id of the class
            return new BasicProperties(frame);
        }
    }

    private final RabbitNode node = RabbitNode.shared();
    private final String host = "yard-" + UUID.randomUUID();
    private final ConnectionFactory factory = new ConnectionFactory();

    RabbitDump() throws Exception {
        factory.setUri(address());
        node.ctl("add_vhost", host);
        node.ctl("set_permissions", "-p", host, factory.getUsername(), ".*", ".*", ".*");
    }

    @Override
    public String address() {
        return node.uri().resolve("/" + host).toString();
    }

    @Override
    public void save(Path file) throws Exception {
        var definitions = JSON.readTree(node.ctl("export_definitions", "-", "--silent"));
        var contents = new Contents(
                Stream.concat(own(definitions.path("exchanges"), Exchange.class).stream(), markers())
                        .toList(),
                own(definitions.path("queues"), Queue.class),
                own(definitions.path("bindings"), Binding.class),
                new ArrayList<>());
        try (var connection = factory.newConnection()) {
            for (var queue : contents.queues()) contents.messages().addAll(read(connection.createChannel(), queue));
        }
        JSON.writerWithDefaultPrettyPrinter().writeValue(file, contents);
    }

    /** The export leaves out the internal exchanges by which a service knows its broker. */
    private Stream<Exchange> markers() {
        return node.ctl("list_exchanges", "-p", host, "--silent", "name", "internal")
                .lines()
                .filter(line -> line.startsWith("tidings.") && line.endsWith("true"))
                .map(line -> new Exchange(line.substring(0, line.indexOf('\t')), "topic", true, false, true, Map.of()));
    }

    static void delete(String queue, String address) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(address);
        try (var connection = factory.newConnection()) {
            connection.createChannel().queueDelete(queue);
        }
    }

    /** An ordered queue refuses {@code basic.get}. */
    private static List<Waiting> read(Channel channel, Queue queue) throws IOException {
        int depth = channel.queueDeclarePassive(queue.name()).getMessageCount();
        var messages = new CopyOnWriteArrayList<Waiting>();
        channel.basicConsume(
                queue.name(), (tag, delivery) -> messages.add(Waiting.of(queue.name(), delivery)), tag -> {});
        await().until(() -> messages.size() == depth);
        return messages;
    }

    private <T> List<T> own(JsonNode definitions, Class<T> type) {
        return definitions
                .valueStream()
                .filter(each -> each.path("vhost").asString().equals(host))
                .map(each -> JSON.treeToValue(each, type))
                .toList();
    }

    /** Publishes each message on its route again. */
    @Override
    public void restore(Path file) throws Exception {
        var contents = JSON.readValue(file, Contents.class);
        try (var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            for (var each : contents.exchanges())
                channel.exchangeDeclare(
                        each.name(),
                        each.type(),
                        each.durable(),
                        each.autoDelete(),
                        Boolean.TRUE.equals(each.internal()),
                        each.arguments());
            for (var each : contents.queues())
                channel.queueDeclare(each.name(), each.durable(), false, each.autoDelete(), each.arguments());
            channel.confirmSelect();
            for (var each : contents.messages()) {
                var queue = each.queue();
                if (queue != null) publishOnlyTo(queue, each, channel);
            }
            for (var each : contents.bindings())
                channel.queueBind(each.destination(), each.source(), each.routingKey());
            for (var each : contents.messages()) if (each.queue() == null) publish(each, channel);
        }
    }

    /** After a move has begun, the route of a waiting message leads to another queue. */
    private static void publishOnlyTo(String queue, Waiting message, Channel channel) throws Exception {
        boolean needsBinding = !message.exchange().isEmpty();
        if (needsBinding) channel.queueBind(queue, message.exchange(), message.routingKey());
        publish(message, channel);
        if (needsBinding) channel.queueUnbind(queue, message.exchange(), message.routingKey());
    }

    private static void publish(Waiting message, Channel channel) throws Exception {
        channel.basicPublish(
                message.exchange(),
                message.routingKey(),
                message.properties(),
                message.body().getBytes(ISO_8859_1));
        channel.waitForConfirmsOrDie();
    }
}
