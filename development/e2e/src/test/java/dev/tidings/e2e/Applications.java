package dev.tidings.e2e;

import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Applications on one in-memory broker. They are closed after the test. */
public final class Applications implements AfterEachCallback {

    public static final String QUEUE = "email.user.created.queue";

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final List<Tidings> started = new CopyOnWriteArrayList<>();

    @Override
    public void afterEach(ExtensionContext context) {
        started.forEach(Tidings::close);
    }

    public InMemoryBroker broker() {
        return broker;
    }

    public Tidings.Builder builder() {
        return Tidings.builder()
                .source("urn:test:service")
                .broker(broker.connect())
                .format(CloudEventsJson.format());
    }

    public Tidings start(UnaryOperator<Tidings.Builder> settings) {
        var tidings = settings.apply(builder()).build();
        started.add(tidings);
        tidings.start();
        return tidings;
    }

    /** Returns the parked messages, earlier ones included. */
    public BlockingQueue<Delivery> deadLetters() {
        var dead = new LinkedBlockingQueue<Delivery>();
        var client = broker.connect();
        client.start();
        client.consume(QUEUE + ".dlq", 10, dead::add);
        return dead;
    }

    /** Publishes bytes that Tidings would not send. */
    void publishRaw(byte[] body) {
        publishRaw(MessageProperties.none(), body);
    }

    public void publishRaw(MessageProperties properties, byte[] body) {
        try (var client = broker.connect()) {
            client.start();
            client.declare(Topology.empty());
            client.publish(new OutgoingMessage("", QUEUE, properties, body), null, true);
        }
    }

    static String reasonOf(Delivery dead) {
        return String.valueOf(dead.message().properties().text(DeadLetterHeaders.REASON));
    }

    public static <T> T take(BlockingQueue<T> queue) {
        return await().until(queue::poll, Objects::nonNull);
    }
}
