package dev.tidings.e2e.guide;

import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.Sink;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Runs the code of docs/guide/bridge.md, with brokers and stores in memory. */
class BridgeGuideTest {

    @EventType("order.placed")
    record OrderPlaced(@Subject String order) {}

    @EventType("invoice.paid")
    record InvoicePaid(@Subject String order) {}

    private record Delivery(String id, String key, Instant sentAt, String body, Runnable acked) {
        void ack() {
            acked.run();
        }
    }

    private final List<Object> seen = new CopyOnWriteArrayList<>();

    private static Tidings started(InMemoryBroker broker, Subscription subscription) {
        var tidings = Tidings.builder()
                .source("urn:test:shop")
                .broker(broker.connect())
                .format(CloudEventsJson.format())
                .store(InMemoryStore.create())
                .types(OrderPlaced.class)
                .subscribe(subscription)
                .build();
        tidings.start();
        return tidings;
    }

    @Test
    @SuppressWarnings("try")
    void an_event_reaches_a_service_on_another_broker() {
        var other = InMemoryBroker.create();
        var sink = Sink.to(other.connect());
        // snippet: forward
        var forwarder = Subscription.of("to-partner").forward("order.events", "#", sink);
        // end
        var shipping = Subscription.of("shipping").on(OrderPlaced.class, (message, tx) -> seen.add(message.data()));
        try (var far = started(other, shipping);
                var near = started(InMemoryBroker.create(), forwarder)) {
            near.inTransaction(tx -> tx.publish(new OrderPlaced("a")));

            await().until(() -> seen.equals(List.of(new OrderPlaced("a"))));
        }
    }

    @Test
    void a_foreign_message_reaches_its_handler() {
        var billing = Subscription.of("billing").on(InvoicePaid.class, (message, tx) -> seen.add(message.data()));
        var delivery = new Delivery("1", "a", Instant.now(), "{\"order\":\"a\"}", () -> seen.add("acked"));
        try (var tidings = started(InMemoryBroker.create(), billing)) {
            // snippet: accept
            var message = ForeignMessage.of("urn:bank", delivery.id(), "invoice.paid", delivery.body());
            tidings.accept("billing", message.subject(delivery.key()).time(delivery.sentAt()));
            delivery.ack();
            // end

            await().until(() -> seen.containsAll(List.of("acked", new InvoicePaid("a"))));
        }
    }
}
