package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.MessageProperties;
import dev.tidings.spi.Broker;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Headers that the Java client cannot read, but RabbitMQ accepts from any other client. */
@Tag("rabbitmq")
class DeepHeadersTest {

    private final RabbitNode node = RabbitNode.shared();
    private final Broker broker = PatientClient.builder(node.uri()).build();
    private final List<IncomingMessage> received = new CopyOnWriteArrayList<>();
    private Connection other;

    @BeforeEach
    void connect() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        other = factory.newConnection("somebody else");
        broker.start();
    }

    @AfterEach
    void disconnect() throws Exception {
        broker.close();
        other.close();
    }

    @Test
    void a_header_that_is_too_deep_is_replaced() throws Exception {
        consume("deep.queue");

        publish("deep.queue", Map.of("before", "b", "tables", tables(33), "arrays", arrays(200), "number", 7L));
        publish("deep.queue", Map.of("next", "n"));

        await().until(() -> received.size() == 2);
        assertThat(received.getFirst().properties().headers())
                .isEqualTo(Map.of(
                        "before", "b", "tables", HeaderFrame.INSTEAD, "arrays", HeaderFrame.INSTEAD, "number", 7L));
        assertThat(received.getFirst().properties().messageId()).isEqualTo("of somebody else");
        assertThat(received.getFirst().body()).containsExactly(1, 2, 3);
        assertThat(received.getLast().properties().headers()).isEqualTo(Map.of("next", "n"));
    }

    @Test
    void a_header_with_32_levels_arrives_unchanged() throws Exception {
        consume("thirty-two.queue");

        publish("thirty-two.queue", Map.of("tables", tables(32), "arrays", arrays(32)));

        await().until(() -> received.size() == 1);
        assertThat(received.getFirst().properties().headers())
                .isEqualTo(Map.of("tables", tables(32), "arrays", arrays(32)));
    }

    /** The management API and other protocols have no limit for a frame. */
    @Test
    void a_header_that_is_far_larger_than_a_frame_arrives() throws Exception {
        consume("wide.queue");
        publish("wide.queue", Map.of("first", "f"));
        await().until(() -> received.size() == 1); // the consumer has agreed on the usual size
        var wide = "w".repeat(2 << 20);
        node.ctl("eval", "application:set_env(rabbit, frame_max, 4194304).");
        try {
            other.close();
            connect();
        } finally {
            node.ctl("eval", "application:set_env(rabbit, frame_max, 131072).");
        }

        publish("wide.queue", Map.of("wide", wide));

        await().until(() -> received.size() == 2);
        assertThat(received.getLast().properties().text("wide")).hasSameSizeAs(wide);
    }

    @Test
    void a_deep_header_does_not_affect_other_queues() throws Exception {
        declared("poisoned.queue");
        publish("poisoned.queue", Map.of("deep", tables(40)));
        consume("healthy.queue");
        var poisoned = new CopyOnWriteArrayList<String>();
        broker.consume("poisoned.queue", 1, delivery -> poisoned.add("held")); // kept unsettled

        await().until(() -> poisoned.size() == 1);
        for (int i = 0; i < 20; i++) publish("healthy.queue", Map.of());

        await().until(() -> received.size() == 20);
        assertThat(poisoned).hasSize(1);
    }

    /** An unroutable message comes back on the publishing connection. */
    @Test
    void a_returned_message_with_deep_headers_is_unroutable() {
        declared("there.queue");
        var properties = MessageProperties.none().messageId("deep").headers(Map.of("deep", tables(40)));

        var outcome =
                broker.publish(new OutgoingMessage("", "not-there.queue", properties, new byte[] {1}), null, true);

        assertThat(outcome.toCompletableFuture().join()).isInstanceOf(PublishOutcome.Unroutable.class);
    }

    private void consume(String queue) {
        declared(queue);
        broker.consume(queue, 10, delivery -> {
            received.add(delivery.message());
            delivery.ack();
        });
    }

    private void declared(String queue) {
        var declared = broker.declare(Topology.empty().queue(queue)).toCompletableFuture();
        await().until(declared::isDone);
        assertThat(declared).isCompleted();
    }

    private void publish(String queue, Map<String, Object> headers) throws Exception {
        try (var channel = other.createChannel()) {
            channel.confirmSelect();
            var properties = new AMQP.BasicProperties.Builder()
                    .contentType("text/plain")
                    .messageId("of somebody else")
                    .headers(headers)
                    .build();
            channel.basicPublish("", queue, properties, new byte[] {1, 2, 3});
            channel.waitForConfirmsOrDie();
        }
    }

    private static Map<String, Object> tables(int levels) {
        Map<String, Object> table = new HashMap<>(Map.of("end", "here"));
        for (int i = 1; i < levels; i++) table = new HashMap<>(Map.of("inner", table));
        return table;
    }

    private static List<Object> arrays(int levels) {
        List<Object> array = List.of("here");
        for (int i = 1; i < levels; i++) array = List.of(array);
        return array;
    }
}
