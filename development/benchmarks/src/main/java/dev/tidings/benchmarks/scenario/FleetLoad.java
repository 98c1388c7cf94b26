package dev.tidings.benchmarks.scenario;

import static dev.tidings.benchmarks.report.Measurement.UNKNOWN;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.saga.SizedService;
import dev.tidings.benchmarks.contender.saga.SizedService.Figure;
import dev.tidings.benchmarks.report.Measurement;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.UUID;

/** Sends messages and orders to a {@link Fleet}, as another service would. Not thread-safe. */
final class FleetLoad implements AutoCloseable {

    /** For each instance: enough to keep it busy between two looks at the counts. */
    static final int MESSAGES_UNDER_WAY = 1_000;

    static final int ORDERS_UNDER_WAY = 128;

    private static final long LOOK_MILLIS = 50;

    /** Brings the body to about {@link Load#BODY_BYTES}. */
    private static final String FILLER = "\"sentAt\":0,\"filler\":\"" + "x".repeat(Load.BODY_BYTES - 320) + "\"";

    private final Connection connection;
    private final Channel channel;
    private final Fleet fleet;
    private final int queues;
    private int next;

    FleetLoad(URI broker, Fleet fleet, int queues) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(broker);
        this.connection = factory.newConnection();
        this.channel = connection.createChannel();
        this.fleet = fleet;
        this.queues = queues;
        channel.confirmSelect();
    }

    private interface Step {
        void take() throws IOException;
    }

    /** Returns when the broker has this many more messages in each queue. */
    void fill(int each) throws Exception {
        for (int i = 0; i < each * queues; i++) sendMessage();
        channel.waitForConfirmsOrDie(Load.PATIENCE.toMillis());
    }

    Measurement messages(double seconds) throws Exception {
        return turn(seconds, Figure.MESSAGES, MESSAGES_UNDER_WAY, this::sendMessage);
    }

    Measurement orders(double seconds) throws Exception {
        return turn(
                seconds,
                Figure.ORDERS,
                ORDERS_UNDER_WAY,
                () -> send("order.events", "order.placed", "order.placed", "\"product\":\"tea\",\"quantity\":1"));
    }

    boolean hasEachDone(Figure work, int count) {
        return fleet.least(work) >= count;
    }

    private void sendMessage() throws IOException {
        send("", SizedService.queue(next++ % queues), Load.ROUTING_KEY, FILLER);
    }

    private void send(String exchange, String routingKey, String type, String members) throws IOException {
        var now = Instant.now();
        // Ids rise with time, like those of Tidings.
        var id = new UUID(now.toEpochMilli() << 16 | 0x7000, UUID.randomUUID().getLeastSignificantBits());
        var properties = new AMQP.BasicProperties.Builder()
                .contentType("application/cloudevents+json")
                .deliveryMode(2)
                .build();
        var body = """
            {"specversion":"1.0","id":"%s","source":"urn:tidings:benchmarks","type":"%s","time":"%s","subject":"%s",\
            "datacontenttype":"application/json","data":{"orderId":"%4$s",%s}}""".formatted(id, type, now, UUID.randomUUID(), members);
        channel.basicPublish(exchange, routingKey, properties, body.getBytes(UTF_8));
    }

    /** Sends for this time. The turn ends when all that was sent is done. */
    private Measurement turn(double seconds, Figure done, int underWay, Step send) throws Exception {
        long before = fleet.sum(done);
        long cpu = fleet.cpuNanos();
        long began = System.nanoTime();
        long sent = 0;
        do {
            for (long most = fleet.sum(done) - before + (long) underWay * fleet.size(); sent < most; sent++)
                send.take();
            Thread.sleep(LOOK_MILLIS);
        } while (System.nanoTime() - began < seconds * 1e9);
        await(done, before + sent, LOOK_MILLIS, () -> {});
        long nanos = System.nanoTime() - began;
        return new Measurement(
                sent, nanos, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, fleet.cpuNanos() - cpu, UNKNOWN, UNKNOWN);
    }

    /** Waits until a count is reached. It fails only if the count stands still. */
    void await(Figure done, long wanted, long everyMillis, Runnable meanwhile) throws InterruptedException {
        long moved = System.nanoTime();
        for (long count = fleet.sum(done); count < wanted; ) {
            if (System.nanoTime() - moved > Load.PATIENCE.toNanos())
                throw new BenchException("The count of " + done + " stands at " + count + " of " + wanted + ".");
            meanwhile.run();
            Thread.sleep(everyMillis);
            long now = fleet.sum(done);
            if (now > count) moved = System.nanoTime();
            count = now;
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
