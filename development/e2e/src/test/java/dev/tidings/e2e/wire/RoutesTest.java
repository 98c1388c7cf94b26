package dev.tidings.e2e.wire;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.RelaySettings;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages take the routes that a team already has. */
class RoutesTest {

    // snippet: routing-pattern
    @EventType(value = "order.placed", exchange = "orders", routingKey = "order.*")
    record OrderPlaced(String id) {}
    // end

    // snippet: straight-to-queue
    @EventType(value = "report.requested", exchange = "", routingKey = "work")
    record ReportRequested(@Subject String customer, int year) {}
    // end

    @EventType(value = "order.paid", exchange = "${orders.exchange}")
    record OrderPaid(String id) {}

    record Plain(String id) {}

    @RegisterExtension
    final Applications applications = new Applications();

    private final BlockingQueue<Object> handled = new LinkedBlockingQueue<>();
    private final MessageHandler<Object> handler = (message, tx) -> handled.add(message.data());

    private static PublishOptions key(String key) {
        return PublishOptions.none().routingKey(key);
    }

    private void send(String key, MessageProperties properties, String json) {
        try (var client = applications.broker().connect()) {
            client.start();
            client.publish(new OutgoingMessage("orders", key, properties, json.getBytes(UTF_8)), null, true);
        }
    }

    sealed interface ParcelEvent {}

    @EventType(value = "parcel.sent", routingKey = "parcel.*")
    record ParcelSent(String id) implements ParcelEvent {}

    @Test
    void the_keys_for_a_sealed_interface_bind_its_records() {
        var tidings = applications.start(each -> each.subscribe(Subscription.of(QUEUE)
                .concurrency(1)
                .on(ParcelEvent.class, (message, tx) -> handled.add(message.data()))
                .routingKeys(ParcelEvent.class, "parcel.eu")));

        tidings.publisher().publish(new ParcelSent("6"), key("parcel.us"));
        tidings.publisher().publish(new ParcelSent("7"), key("parcel.eu"));

        await().until(() -> !handled.isEmpty());
        assertThat(handled).containsExactly(new ParcelSent("7"));
    }

    @Test
    void each_queue_gets_the_keys_that_it_binds() {
        var all = new CopyOnWriteArrayList<String>();
        // snippet: routing-keys
        var europe = Subscription.of("shipping.europe")
                .on(OrderPlaced.class, handler)
                .routingKeys(OrderPlaced.class, "order.eu", "order.uk");
        // end
        var tidings = applications.start(each -> each.store(InMemoryStore.create())
                .subscribe(europe)
                .subscribe(Subscription.of(QUEUE)
                        .on(
                                OrderPlaced.class,
                                (message, tx) -> all.add(message.data().id()))));

        tidings.publisher().publish(new OrderPlaced("6"), key("order.us"));
        tidings.inTransaction(tx -> {
            // snippet: routing-key
            tx.publish(new OrderPlaced("7"), PublishOptions.none().routingKey("order.eu"));
            // end
            tx.schedule(Duration.ofMillis(1), new OrderPlaced("8"), key("order.uk"));
        });

        await().until(() -> all.size() == 3 && handled.size() >= 2);
        assertThat(handled).containsExactlyInAnyOrder(new OrderPlaced("7"), new OrderPlaced("8"));
    }

    @Test
    void a_key_that_would_miss_the_subscribers_is_refused() {
        var publisher = applications
                .start(each -> each.event(EventClass.of(Plain.class, "a.b").routingKey("order.*")))
                .publisher();
        var unreachable = Subscription.of(QUEUE).on(OrderPlaced.class, handler).routingKeys(OrderPlaced.class, "eu");

        assertThatThrownBy(() -> publisher.publish(new Plain("7"), key("order.eu.north")))
                .hasMessageContaining("does not match 'order.*'");
        assertThatThrownBy(() -> publisher.publish(new Plain("7"))).hasMessageContaining("is a pattern");
        assertThatThrownBy(() -> applications.start(each -> each.subscribe(unreachable)))
                .hasMessageContaining("no message of order.placed has the routing key eu");
    }

    @Test
    void a_bare_message_gets_its_type_from_a_pattern() {
        applications.start(each -> each.subscribe(Subscription.of(QUEUE)
                .on(OrderPlaced.class, handler)
                .typeFrom(Place.routingKey())
                .atLeastOnce()));

        send("order.eu", MessageProperties.none(), "{\"id\":\"7\"}");

        assertThat(take(handled)).isEqualTo(new OrderPlaced("7"));
    }

    @Test
    void messages_for_a_missing_queue_wait_in_order_longer_than_a_reply_would() {
        var misses = new AtomicInteger();
        var publisher = applications.start(each -> each.store(InMemoryStore.create())
                .types(ReportRequested.class)
                .relay(RelaySettings.DEFAULT.replyPatience(Duration.ofMillis(1)))
                .listener(new TidingsListener() {
                    @Override
                    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
                        if (outcome.equals(new PublishOutcome.Unroutable("", "work"))) misses.incrementAndGet();
                    }
                }));
        var requests = List.of(new ReportRequested("ada", 2025), new ReportRequested("ada", 2026));

        publisher.inTransaction(tx -> tx.publishAll(requests));
        await().until(() -> misses.get() >= 2);
        applications.start(
                each -> each.subscribe(Subscription.of("work").concurrency(1).on(ReportRequested.class, handler)));

        assertThat(List.of(take(handled), take(handled))).isEqualTo(requests);
    }

    @Test
    void a_placeholder_is_resolved_for_publisher_and_subscriber() {
        var raw = new LinkedBlockingQueue<String>();
        var tidings = applications.start(each -> each.placeholders(name -> name.replace("${orders.exchange}", "orders"))
                .subscribe(Subscription.of(QUEUE).on(OrderPaid.class, handler))
                .subscribe(Subscription.of("peer").onPattern("orders", "#", (message, tx) -> raw.add(message.type()))));

        tidings.publisher().publish(new OrderPaid("7"));

        assertThat(take(handled)).isEqualTo(new OrderPaid("7"));
        assertThat(take(raw)).isEqualTo("order.paid");
    }

    @Test
    void an_unresolved_placeholder_fails_the_start() {
        List<UnaryOperator<Tidings.Builder>> wrong = List.of(
                each -> each.types(OrderPaid.class),
                each -> each.event(EventClass.of(Plain.class, "a.b").routingKey("#{keys.placed}")),
                each -> each.subscribe(Subscription.of("${queue}").on(OrderPlaced.class, handler)),
                each -> each.subscribe(Subscription.of(QUEUE).onPattern("${exchange}", "#", (message, tx) -> {})));

        assertThat(wrong)
                .allSatisfy(each -> assertThatThrownBy(() -> applications.start(each))
                        .hasMessageContaining("unresolved placeholder"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json", "application/cloudevents+json"})
    void the_places_of_a_subscription_can_win_over_copied_headers(String contentType) {
        applications.start(each -> each.store(InMemoryStore.create())
                .subscribe(Subscription.of(QUEUE)
                        .concurrency(1)
                        .on(OrderPlaced.class, handler)
                        .typeFrom(Place.constant("order.placed"))
                        .idFrom(Place.field("id"))
                        .alwaysBare()));
        var copied = MessageProperties.none()
                .contentType(contentType)
                .headers(BinaryHeaders.of("cause", "urn:carts", "cart.closed", "c"));

        for (var id : List.of(7, 7, 8)) send("order.eu", copied, "{\"id\":\"" + id + "\"}");

        assertThat(List.of(take(handled), take(handled))).containsExactly(new OrderPlaced("7"), new OrderPlaced("8"));
    }
}
