package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.BrokerStatus;
import dev.tidings.ConfigurationException;
import dev.tidings.MessageProperties;
import dev.tidings.TopologyConflictException;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Behaviour of RabbitMQ only: conflicts, deletions during use, alarms. */
@Tag("rabbitmq")
@Tag("faults")
class RabbitBrokerTest {

    private final RabbitNode node = RabbitNode.shared();
    private final Broker broker = PatientClient.builder(node.uri()).build();
    private Connection other;

    @BeforeEach
    void connect() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        other = factory.newConnection("somebody else");
        broker.start();
        await().until(broker::takesMessages);
    }

    @AfterEach
    void disconnect() throws Exception {
        broker.close();
        other.close();
    }

    @Test
    void other_programs_can_declare_the_same_exchange() throws Exception {
        try (var channel = other.createChannel()) {
            channel.exchangeDeclare("before.events", "topic", true);
            declared(Topology.empty().exchange("before.events").exchange("after.events"));
            channel.exchangeDeclare("after.events", "topic", true);
            assertThat(channel.isOpen()).isTrue();
        }
    }

    @Test
    void a_different_declaration_is_an_error_with_the_difference() throws Exception {
        try (var channel = other.createChannel()) {
            channel.queueDeclare("conflict.queue", true, false, false, Map.of("x-queue-type", "classic"));
        }
        var declared = broker.declare(Topology.empty().queue("conflict.queue").queue("innocent.queue"))
                .toCompletableFuture();

        assertThatThrownBy(declared::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(TopologyConflictException.class)
                .hasMessageContaining("x-queue-type")
                .hasMessageContaining("conflict.queue")
                .hasMessageContaining("classic");
        await().untilAsserted(() -> assertThat(publish("innocent.queue")).isEqualTo(new PublishOutcome.Confirmed()));
    }

    /** H4: a channel that the broker closes with 404 does not affect others. */
    @Test
    void publishing_continues_after_an_exchange_was_deleted() throws Exception {
        declared(Topology.empty().bind("deleted.events", "#", "deleted.queue"));
        try (var channel = other.createChannel()) {
            channel.exchangeDelete("deleted.events");
        }
        var message = new OutgoingMessage("deleted.events", "any", MessageProperties.none(), new byte[] {1});

        await().until(() ->
                broker.publish(message, null, true).toCompletableFuture().join() instanceof PublishOutcome.Confirmed);
    }

    @Test
    void a_repeated_request_declares_a_deleted_queue_again() throws Exception {
        declared(Topology.empty().queue("again.queue"));
        try (var channel = other.createChannel()) {
            channel.queueDelete("again.queue");
        }
        assertThat(publish("again.queue")).isInstanceOf(PublishOutcome.Unroutable.class);

        declared(Topology.empty().queue("again.queue"));

        await().until(() -> publish("again.queue") instanceof PublishOutcome.Confirmed);
    }

    @Test
    void a_new_connection_does_not_inherit_the_blocked_state() {
        var proxy = new CutConnections(node.uri().getPort());
        try (var behindProxy = RabbitBroker.builder(proxy.uri()).build()) {
            behindProxy.start();
            behindProxy
                    .declare(Topology.empty().queue("blocked.queue"))
                    .toCompletableFuture()
                    .join();
            node.ctl("set_vm_memory_high_watermark", "0.0000001");
            try {
                await().until(() -> {
                    publish(behindProxy, "blocked.queue");
                    return behindProxy.status() instanceof BrokerStatus.Blocked;
                });
                proxy.cut();
            } finally {
                node.ctl("set_vm_memory_high_watermark", "0.4");
            }

            await().until(() -> publish(behindProxy, "blocked.queue") instanceof PublishOutcome.Confirmed);
        } finally {
            proxy.close();
        }
    }

    /** H5: RabbitMQ closes the channel of a consumer that does not ack in time, here after half a second. */
    @Test
    void consuming_continues_after_the_brokers_consumer_timeout() {
        declared(Topology.empty().queue("patience.queue"));
        consumersMayTake(500, 100);
        try {
            var received = new CopyOnWriteArrayList<Delivery>();
            broker.consume("patience.queue", 1, received::add);
            publish("patience.queue");
            publish("patience.queue");

            await().until(() -> received.size() >= 2);
            assertThat(received.get(0).open()).isFalse();
            assertThat(received.get(1).redelivered()).isTrue();
            consumersMayTake(1_800_000, 60_000); // on a slow machine, what follows takes longer than half a second too
            await().until(() -> {
                received.getLast().ack();
                return Integer.parseInt(node.ctl("list_queues", "--quiet", "messages", "name")
                                .lines()
                                .filter(line -> line.endsWith("patience.queue"))
                                .map(line -> line.split("\\s+", -1)[0])
                                .findFirst()
                                .orElseThrow())
                        == 0;
            });
        } finally {
            consumersMayTake(1_800_000, 60_000);
        }
    }

    /** Applies from the next channel on. */
    private void consumersMayTake(int millis, int looks) {
        node.ctl(
                "eval",
                "application:set_env(rabbit, consumer_timeout, " + millis
                        + "), application:set_env(rabbit, channel_tick_interval, " + looks + ").");
    }

    /** H5: RabbitMQ cancels the consumers of a deleted queue. */
    @Test
    void consuming_continues_after_a_queue_was_deleted() throws Exception {
        var queue = Names.fresh().queue();
        declared(Topology.empty().queue(queue));
        var received = new CopyOnWriteArrayList<String>();
        broker.consume(queue, 5, delivery -> {
            received.add(new String(delivery.message().body(), UTF_8));
            delivery.ack();
        });
        publish(queue);
        await().until(() -> received.size() == 1);

        try (var channel = other.createChannel()) {
            channel.queueDelete(queue);
        }

        await().until(() -> publish(queue) instanceof PublishOutcome.Confirmed);
        await().until(() -> received.size() == 2);
    }

    /** H9: while the broker is low on memory, each publish gets an answer at once, and consuming continues. */
    @Test
    void a_blocked_broker_still_delivers_messages() {
        declared(Topology.empty().queue("alarm.queue"));
        for (int i = 0; i < 3; i++) assertThat(publish("alarm.queue")).isEqualTo(new PublishOutcome.Confirmed());
        node.ctl("set_vm_memory_high_watermark", "0.0000001");
        try {
            // RabbitMQ blocks a connection only when it publishes.
            await().until(() -> {
                broker.publish(
                        new OutgoingMessage("", "alarm.queue", MessageProperties.none(), new byte[] {1}), null, true);
                return broker.status() instanceof BrokerStatus.Blocked;
            });
            assertThat(publish("alarm.queue")).isInstanceOf(PublishOutcome.NotSent.class);
            var received = new CopyOnWriteArrayList<String>();
            broker.consume("alarm.queue", 5, delivery -> {
                received.add("one");
                delivery.ack();
            });
            await().until(() -> received.size() >= 3);
        } finally {
            node.ctl("set_vm_memory_high_watermark", "0.4");
        }
        await().until(() -> publish("alarm.queue") instanceof PublishOutcome.Confirmed);
    }

    /** H9: RabbitMQ stops reading from the socket, but each publish must get an answer. */
    @Test
    void publishes_and_the_close_end_despite_a_blocked_socket() {
        declared(Topology.empty().queue("stuck.queue"));
        var own = RabbitBroker.builder(node.uri())
                .confirmTimeout(Duration.ofSeconds(2))
                .build();
        own.start();
        await().until(() -> own.status() instanceof BrokerStatus.Connected);
        node.ctl("set_vm_memory_high_watermark", "0.0000001");
        try {
            var large = new OutgoingMessage("", "stuck.queue", MessageProperties.none(), new byte[1024 * 1024]);
            var publishers = new ArrayList<CompletableFuture<PublishOutcome>>();
            for (int i = 0; i < 48; i++)
                publishers.add(CompletableFuture.supplyAsync(
                        () -> own.publish(large, null, true)
                                .toCompletableFuture()
                                .join(),
                        Thread::startVirtualThread));

            await().until(() -> publishers.stream().allMatch(CompletableFuture::isDone));
            own.close(); // ends, although the socket takes nothing
        } finally {
            node.ctl("set_vm_memory_high_watermark", "0.4");
        }
    }

    /** The client would throw after it has counted the message, and its count would differ from the broker's. */
    @Test
    void a_header_larger_than_a_frame_is_refused() {
        declared(Topology.empty().queue("header.queue"));
        var properties = MessageProperties.none().headers(Map.of("huge", "x".repeat(200_000)));

        var outcome = broker.publish(new OutgoingMessage("", "header.queue", properties, new byte[] {1}), null, true);

        assertThat(outcome.toCompletableFuture().join()).isInstanceOf(PublishOutcome.Refused.class);
        await().until(() -> publish("header.queue") instanceof PublishOutcome.Confirmed);
    }

    @Test
    void an_unwritable_header_does_not_affect_other_publishes() {
        declared(Topology.empty().queue("bystander.queue"));
        var huge = MessageProperties.none().headers(Map.of("huge", new byte[130_700]));
        for (int i = 0; i < 50; i++) {
            var refused = broker.publish(new OutgoingMessage("", "bystander.queue", huge, new byte[] {1}), null, true);
            assertThat(publish("bystander.queue")).isEqualTo(new PublishOutcome.Confirmed());
            assertThat(refused.toCompletableFuture().join()).isInstanceOf(PublishOutcome.Refused.class);
        }
    }

    /** With its own limit, the client would close the connection again and again. */
    @Test
    void a_body_above_the_clients_limit_is_delivered() {
        declared(Topology.empty().queue("huge.queue"));
        var body = new byte[65 * 1024 * 1024];
        var sizes = new CopyOnWriteArrayList<Integer>();
        broker.consume("huge.queue", 1, delivery -> {
            sizes.add(delivery.message().body().length);
            delivery.ack();
        });

        var outcome = broker.publish(new OutgoingMessage("", "huge.queue", MessageProperties.none(), body), null, true);

        assertThat(outcome.toCompletableFuture().join()).isInstanceOf(PublishOutcome.Confirmed.class);
        await().until(() -> sizes.equals(List.of(body.length)));
    }

    @Test
    void a_receiver_that_throws_is_called_with_growing_pauses() {
        declared(Topology.empty().queue("throwing.queue"));
        var calls = new AtomicInteger();
        publish("throwing.queue");

        broker.consume("throwing.queue", 1, delivery -> {
            calls.incrementAndGet();
            throw new IllegalStateException("as this test wants it");
        });

        await().until(() -> calls.get() >= 4);
        await().during(Duration.ofSeconds(1)).until(() -> calls.get() < 100);
    }

    /** Other clients may send a void. A message with one could not be parked. */
    @Test
    void a_void_in_a_header_is_left_out() throws Exception {
        declared(Topology.empty().queue("void.queue"));
        var received = new CopyOnWriteArrayList<MessageProperties>();
        broker.consume("void.queue", 1, delivery -> {
            received.add(delivery.message().properties());
            delivery.ack();
        });
        var headers = new HashMap<String, Object>();
        headers.put("list", Arrays.asList("a", null));
        headers.put("nothing", null);
        try (var channel = other.createChannel()) {
            var properties = new AMQP.BasicProperties.Builder().headers(headers).build();
            channel.basicPublish("", "void.queue", properties, new byte[] {1});
        }

        await().until(() -> received.size() == 1);
        assertThat(received.getFirst().headers()).isEqualTo(Map.of("list", List.of("a")));
    }

    @Test
    void closed_consumptions_leave_no_channel_behind() {
        declared(Topology.empty().queue("reopened.queue"));
        long before = channels();
        for (int i = 0; i < 20; i++) {
            var received = new CopyOnWriteArrayList<Delivery>();
            publish("reopened.queue");
            var consumption = broker.consume("reopened.queue", 5, received::add);
            await().until(() -> received.size() == 1);
            consumption.close();
            received.getFirst().ack();
        }

        await().until(() -> channels() <= before + 2);
    }

    private long channels() {
        return node.ctl("list_channels", "pid").lines().count();
    }

    @Test
    void a_wrong_password_is_reported_without_the_password() {
        try (var refused = RabbitBroker.builder(URI.create("amqp://guest:s3cret@127.0.0.1:" + node.port()))
                .build()) {
            refused.start();

            await().until(() ->
                    refused.status() instanceof BrokerStatus.Disconnected(var reason) && reason.contains("password"));
            assertThat(refused.status().toString()).doesNotContain("s3cret");
        }
    }

    @Test
    void an_invalid_address_is_refused_without_its_text() {
        for (var address : List.of("http://guest:s3cret@host", "amqp:s3cret", "s3cret"))
            assertThatThrownBy(() -> RabbitBroker.builder(URI.create(address)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("amqp://user:password@host:port/vhost")
                    .hasMessageNotContaining("s3cret");
    }

    static List<MessageProperties> unfitProperties() {
        return List.of(
                MessageProperties.none().headers(Map.of("n".repeat(256), "value")),
                MessageProperties.none().headers(Map.of("ratio", Double.NaN)),
                MessageProperties.none().headers(Map.of("ratios", List.of(Float.POSITIVE_INFINITY))),
                new MessageProperties(null, null, null, null, null, null, null, Instant.MAX, Map.of()));
    }

    @ParameterizedTest
    @MethodSource("unfitProperties")
    void an_unfit_property_does_not_affect_other_publishes(MessageProperties odd) {
        declared(Topology.empty().queue("bystander.queue"));

        for (int i = 0; i < 20; i++) {
            var bystander = broker.publish(
                    new OutgoingMessage("", "bystander.queue", MessageProperties.none(), new byte[1]), null, true);
            var refused = broker.publish(new OutgoingMessage("", "bystander.queue", odd, new byte[1]), null, true);

            assertThat(bystander.toCompletableFuture().join()).isEqualTo(new PublishOutcome.Confirmed());
            assertThat(refused.toCompletableFuture().join()).isInstanceOf(PublishOutcome.Refused.class);
        }
    }

    /** The broker adds its own headers, and then sends a frame above the size that it has agreed to. */
    @Test
    void a_redelivery_with_an_oversized_header_frame_arrives() throws Exception {
        var queue = Names.fresh().queue();
        declared(Topology.empty().queue(queue));
        var filler = Map.<String, Object>of("f", "x".repeat(other.getFrameMax() - 36));
        try (var channel = other.createChannel()) {
            channel.basicPublish(
                    "", queue, Properties.outgoing(MessageProperties.none().headers(filler)), new byte[1]);
        }
        var again = new CompletableFuture<Delivery>();

        broker.consume(queue, 1, delivery -> {
            if (delivery.redelivered()) again.complete(delivery);
            else delivery.requeue();
        });

        await().until(again::isDone);
        assertThat(again.get().message().properties().headers()).containsKeys("f", "x-delivery-count");
    }

    private void declared(Topology topology) {
        var declared = broker.declare(topology).toCompletableFuture();
        await().until(declared::isDone);
        assertThat(declared).isCompleted();
    }

    private PublishOutcome publish(String queue) {
        return publish(broker, queue);
    }

    private static PublishOutcome publish(Broker broker, String queue) {
        var message = new OutgoingMessage("", queue, MessageProperties.none(), "hello".getBytes(UTF_8));
        return broker.publish(message, null, true).toCompletableFuture().join();
    }
}
