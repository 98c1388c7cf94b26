package dev.tidings.shop.demo;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives all events through a temporary queue, which ends with the feed. */
final class EventFeed implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EventFeed.class);
    private static final int PREFETCH = 256;

    /** A terminal can block, and the thread of the transport must not. */
    private final ExecutorService worker = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("demo-feed").factory());

    private final CompletableFuture<String> created = new CompletableFuture<>();
    private final Consumer<SeenEvent> follower;
    private final Broker.Consumption consumption;

    private EventFeed(Broker broker, Consumer<SeenEvent> follower) {
        this.follower = follower;
        var name = "demo.feed." + UUID.randomUUID().toString().substring(0, 8);
        var bindings = QueueClient.EXCHANGES.stream()
                .map(exchange -> new Topology.Binding(exchange, "#", name))
                .collect(Collectors.toSet());
        consumption = broker.consumeTemporary(name, bindings, PREFETCH, new Receiver());
    }

    /**
     * Returns when the queue exists.
     *
     * @param follower receives one event at a time, on the feed's thread
     */
    static EventFeed open(QueueClient client, Consumer<SeenEvent> follower) {
        var feed = new EventFeed(client.broker(), follower);
        try {
            client.await("follow the events", feed.created);
            return feed;
        } catch (DemoException e) {
            feed.close();
            throw e;
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
        consumption.giveBack();
    }

    private final class Receiver implements TemporaryConsumer {

        @Override
        public void created(String address) {
            created.complete(address);
        }

        @Override
        public void delivered(Delivery delivery) {
            var seenAt = Instant.now();
            var message = delivery.message();
            try {
                worker.execute(() -> {
                    delivery.ack();
                    follower.accept(SeenEvent.of(message.exchange(), message.routingKey(), message.body(), seenAt));
                });
            } catch (RejectedExecutionException closed) {
                delivery.ack();
            }
        }

        @Override
        public void lost(String address) {
            if (!worker.isShutdown()) log.warn("the event feed lost its queue, and may miss events: queue={}", address);
        }
    }
}
