package manual;

import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Sink;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The guides to routes, patterns, broadcasts and the bridge. */
class RoutesTest extends Frame {

    @EventType(value = "order.placed", exchange = "orders", routingKey = "order.*")
    record OrderPlaced(String id) {}

    @EventType(value = "report.requested", exchange = "", routingKey = "work")
    record ReportRequested(@Subject String customer, int year) {}

    @EventType("user.renamed")
    record UserRenamed(String name) {}

    @EventType("price.changed")
    record PriceChanged(String article) {}

    @EventType("order.shipped")
    record OrderShipped(@Subject String id) {}

    @EventType("invoice.paid")
    record InvoicePaid(int cents) {}

    record Delivery(String id, String key, String body, Instant sentAt) {
        void ack() {}
    }

    interface AuditLog {
        void add(String type, String json);
    }

    @Test
    void messages_follow_their_keys_and_patterns() {
        MessageHandler<OrderPlaced> handler = noting();
        AuditLog auditLog = (type, json) -> seen.add(type + " " + json);
        var europe = Subscription.of("shipping.europe")
                .on(OrderPlaced.class, handler)
                .routingKeys(OrderPlaced.class, "order.eu", "order.uk");
        var subscription = Subscription.of("audit.queue").onPattern("user.events", "user.*", (message, tx) -> {
            auditLog.add(message.type(), message.data().text());
        });
        start(builder.types(UserRenamed.class)
                .subscribe(europe)
                .subscribe(subscription)
                .subscribe(Subscription.of("work").on(ReportRequested.class, noting())));

        tidings.inTransaction(tx -> {
            tx.publish(new OrderPlaced("7"), PublishOptions.none().routingKey("order.eu"));
        });
        publish(new ReportRequested("ada", 2026), new UserRenamed("Ada"));

        expect(new OrderPlaced("7"), new ReportRequested("ada", 2026), "user.renamed {\"name\":\"Ada\"}");
    }

    @Test
    void a_broadcast_evicts_from_a_cache() {
        var cache = new ConcurrentHashMap<String, Integer>();
        var subscription = Subscription.of("prices.cache")
                .broadcast(cache::clear)
                .on(
                        PriceChanged.class,
                        (message, tx) -> cache.remove(message.data().article()));
        start(builder.subscribe(subscription));
        cache.put("tea", 3);

        publish(new PriceChanged("tea"));

        await().until(cache::isEmpty);
    }

    @Test
    void a_forwarded_event_has_the_fields_of_the_wire_format() {
        Sink sink = event -> {
            seen.addAll(JsonMapper.shared().readTree(event.cloudEvent()).propertyNames());
            return CompletableFuture.completedFuture(null);
        };
        var forwarder = Subscription.of("to-partner").forward("order.events", "#", sink);
        start(builder.types(OrderShipped.class).subscribe(forwarder));

        publish(new OrderShipped("7"));

        expect(
                "specversion",
                "id",
                "source",
                "type",
                "time",
                "subject",
                "datacontenttype",
                "dataschema",
                "correlationid",
                "data");
    }

    @Test
    void an_accepted_message_takes_effect() {
        var delivery = new Delivery("1", "ada", "{\"cents\": 5}", Instant.now());
        start(builder.subscribe(Subscription.of("billing").on(InvoicePaid.class, noting())));

        var message = ForeignMessage.of("urn:bank", delivery.id(), "invoice.paid", delivery.body());
        tidings.accept("billing", message.subject(delivery.key()).time(delivery.sentAt()));
        delivery.ack();

        expect(new InvoicePaid(5));
    }
}
