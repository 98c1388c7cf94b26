package dev.tidings.e2e.faults;

import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * A plain AMQP subscriber to {@code email.sent} and {@code user.created}, with a durable queue. It detects copies by
 * the events' ids, and reconnects after an outage. Thread-safe.
 */
final class Witness implements AutoCloseable {

    static final String QUEUE = "faults.witness";

    private static final String USER_CREATED = "user.created";
    private static final Logger log = LoggerFactory.getLogger(Witness.class);
    private static final int PAUSE_MILLIS = 200;

    private final ConnectionFactory factory = new ConnectionFactory();
    private final Map<UUID, Set<String>> events = new ConcurrentHashMap<>();
    private final Set<String> createdAgain = ConcurrentHashMap.newKeySet();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final AtomicInteger publishedAgain = new AtomicInteger();
    private final AtomicInteger deliveredAgain = new AtomicInteger();
    private final CountDownLatch watching = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    private Witness() {}

    /** Subscribes. The witness receives every event that is published after the return. */
    static Witness of(URI broker) throws Exception {
        var witness = new Witness();
        witness.factory.setUri(broker);
        witness.factory.setAutomaticRecoveryEnabled(false);
        witness.factory.setRequestedHeartbeat(5);
        witness.factory.setExceptionHandler(new QuietHandler());
        Thread.ofVirtual().name("witness").start(witness::watch);
        witness.watching.await();
        return witness;
    }

    /** Returns the ids of the events for a user. */
    Set<String> eventsOf(UUID user) {
        return events.getOrDefault(user, Set.of());
    }

    Set<UUID> users() {
        return events.keySet();
    }

    /** Returns the ids of {@code user.created} events that were published more than once. */
    Set<String> createdAgain() {
        return Set.copyOf(createdAgain);
    }

    /**
     * Returns how often {@code email.sent} events were published again. The broker does not mark these copies as
     * redelivered.
     */
    int publishedAgain() {
        return publishedAgain.get();
    }

    /** Returns how often the broker delivered {@code email.sent} events again, because an ack was lost. */
    int deliveredAgain() {
        return deliveredAgain.get();
    }

    private void watch() {
        try {
            do watchUntilItBreaks();
            while (!closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchUntilItBreaks() throws InterruptedException {
        @Nullable Connection connection = null;
        try {
            connection = factory.newConnection("witness");
            var broken = new CountDownLatch(1);
            connection.addShutdownListener(cause -> broken.countDown());
            subscribe(connection.createChannel(), broken);
            watching.countDown();
            while (broken.getCount() > 0 && !closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                // waits for either of them
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            log.debug("the witness has no broker: {}", e.toString());
        } finally {
            if (connection != null) connection.abort(2_000);
        }
    }

    private void subscribe(Channel channel, CountDownLatch broken) throws IOException {
        channel.addShutdownListener(cause -> broken.countDown());
        channel.exchangeDeclare("email.events", BuiltinExchangeType.TOPIC, true);
        channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.exchangeDeclare("user.events", BuiltinExchangeType.TOPIC, true);
        channel.queueBind(QUEUE, "email.events", "email.sent");
        channel.queueBind(QUEUE, "user.events", USER_CREATED);
        channel.basicQos(200);
        channel.basicConsume(QUEUE, false, (tag, event) -> note(channel, event), tag -> broken.countDown());
    }

    private void note(Channel channel, Delivery delivery) throws IOException {
        var event = JsonMapper.shared().readTree(delivery.getBody());
        var id = event.path("id").asString();
        boolean again = !seen.add(event.path("source").asString() + " " + id);
        if (delivery.getEnvelope().getRoutingKey().equals(USER_CREATED)) {
            if (again && !delivery.getEnvelope().isRedeliver()) createdAgain.add(id);
        } else {
            var user = UUID.fromString(event.path("data").path("userId").asString());
            events.computeIfAbsent(user, first -> ConcurrentHashMap.newKeySet()).add(id);
            if (again) (delivery.getEnvelope().isRedeliver() ? deliveredAgain : publishedAgain).incrementAndGet();
        }
        channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
    }

    @Override
    public void close() {
        closed.countDown();
    }

    /** Logs at debug level only, because the tests kill the broker. */
    private static final class QuietHandler extends ForgivingExceptionHandler {
        @Override
        protected void log(String message, Throwable e) {
            log.debug(message, e);
        }
    }
}
