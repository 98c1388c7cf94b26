package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.MessageProperties;
import dev.tidings.Personal;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Upcaster;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.eventstore.Projection;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.saga.Saga;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.memory.InMemoryStore;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A class without annotations of Tidings is an event like any other. */
class EventClassTest {

    public static class OrderPlaced {
        public String id = "";
        public @Nullable String note;
        public Date at = Date.from(Instant.parse("2026-01-02T03:04:05.678Z"));
        public final List<BigDecimal> prices = new ArrayList<>();

        public String getId() {
            return id;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // as in another team's jar
    record Scanned(Date at, byte[] image, Map<String, Object> more) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", include = JsonTypeInfo.As.EXISTING_PROPERTY)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    public abstract static class Payment {
        public String kind = "card";
    }

    public static class Card extends Payment {
        public int last4 = 42;
    }

    record Person(String id, @Personal(of = "id") String name) {}

    public static class Guests {
        public List<Person> all = List.of();
    }

    record Shipping(String order) {}

    // snippet: event-class
    EventClass<OrderPlaced> orderPlaced() {
        return EventClass.of(OrderPlaced.class, "order.placed")
                .exchange("orders")
                .routingKey("placed")
                .subject(OrderPlaced::getId);
    }
    // end

    @RegisterExtension
    final Applications applications = new Applications();

    private final BlockingQueue<Message<?>> handled = new LinkedBlockingQueue<>();

    private static OrderPlaced order(String id) {
        var order = new OrderPlaced();
        order.id = id;
        order.prices.add(new BigDecimal("0.100000000000000000010"));
        return order;
    }

    private Subscription on(Class<?> type) {
        return Subscription.of(QUEUE).concurrency(1).on(type, (message, tx) -> handled.add(message));
    }

    private Tidings start(EventClass<?> declared, Subscription subscription) {
        return applications.start(each ->
                each.store(InMemoryStore.create()).subscribe(subscription).event(declared));
    }

    private void sendBare(String json) {
        applications.publishRaw(
                MessageProperties.none().headers(Map.of("__TypeId__", OrderPlaced.class.getName())),
                json.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"publish", "all", "delay", "due"})
    void a_handler_gets_the_values_that_the_object_had_at_the_call(String way) {
        var order = order("7");

        start(orderPlaced(), on(OrderPlaced.class)).inTransaction(tx -> {
            Message<OrderPlaced> sent = switch (way) {
                case "publish" -> tx.publish(order);
                case "all" -> tx.publishAll(List.of(order)).getFirst();
                case "delay" -> tx.schedule(Duration.ofMillis(1), order).message();
                default -> tx.schedule(Instant.now(), order).message();
            };
            assertThat(sent.data()).isSameAs(order);
            order.id = "changed";
            order.prices.clear();
        });

        var message = take(handled);
        assertThat(message.subject()).isEqualTo("7");
        assertThat(message.data()).usingRecursiveComparison().isEqualTo(order("7"));
    }

    @Test
    void a_record_of_another_jar_may_have_mutable_parts() {
        var scanned = new Scanned(Date.from(Instant.EPOCH), new byte[] {1, -2}, Map.of("pages", List.of(1, 2.5)));

        start(EventClass.of(Scanned.class, "page.scanned"), on(Scanned.class))
                .publisher()
                .publish(scanned);

        assertThat(take(handled).data()).usingRecursiveComparison().isEqualTo(scanned);
    }

    @Test
    void a_declaration_covers_subclasses() {
        var card = new Card();
        card.last4 = 1234;

        start(EventClass.of(Payment.class, "payment.made"), on(Payment.class))
                .publisher()
                .publish(card);

        assertThat(((Card) take(handled).data()).last4).isEqualTo(1234);
    }

    @Test
    void each_attempt_and_the_replay_get_a_fresh_object_and_a_duplicate_is_skipped() {
        var seen = new CopyOnWriteArrayList<String>();
        var tidings = start(
                orderPlaced(),
                Subscription.of(QUEUE)
                        .concurrency(1)
                        .retry(Backoff.exponential(Duration.ofMillis(1)).attempts(2))
                        .on(OrderPlaced.class, (message, tx) -> {
                            seen.add(message.data().id);
                            message.data().id = "changed";
                            if (seen.size() <= 2) throw new IllegalStateException("no room");
                        }));
        var sameId = PublishOptions.none().id("m-7");

        tidings.publisher().publish(order("7"), sameId);
        tidings.deadLetters().replay(deadLetterOf(tidings).id());
        await().until(() -> seen.size() == 3);
        tidings.publisher().publish(order("7"), sameId);
        tidings.publisher().publish(order("8"));

        await().untilAsserted(() -> assertThat(seen).containsExactly("7", "7", "7", "8"));
    }

    private static DeadLetter deadLetterOf(Tidings tidings) {
        return await().until(() -> tidings.deadLetters().list(UnhandledFilter.ALL, 0, 1), all -> !all.isEmpty())
                .getFirst();
    }

    @Test
    void the_json_of_jackson_2_is_read_with_unknown_missing_and_repeated_members() {
        start(
                orderPlaced(),
                on(OrderPlaced.class).typeFrom(Place.header("__TypeId__")).idFrom(Place.field("id")));

        sendBare("{\"id\":7,\"at\":1767323045678,\"prices\":[0.100000000000000000010],\"new\":1,\"new\":1}");

        assertThat(take(handled).data()).usingRecursiveComparison().isEqualTo(order("7"));
    }

    @Test
    void the_publishers_copy_of_the_class_may_be_in_another_package() {
        start(
                orderPlaced(),
                on(OrderPlaced.class).typeFrom(Place.header("__TypeId__")).atLeastOnce());

        applications.publishRaw(
                MessageProperties.none().headers(Map.of("__TypeId__", "com.other.OrderPlaced")), "{}".getBytes(UTF_8));

        assertThat(take(handled).type()).isEqualTo("order.placed");
    }

    @Test
    void a_dead_letter_names_the_place_and_not_the_value() {
        var tidings = start(
                orderPlaced(),
                on(OrderPlaced.class).typeFrom(Place.header("__TypeId__")).atLeastOnce());

        sendBare("{\"prices\":[\"secret\"]}");

        assertThat(deadLetterOf(tidings).failure().detail())
                .contains("OrderPlaced[\"prices\"]")
                .doesNotContain("secret");
    }

    @Test
    void a_saga_starts_with_an_object_from_tidings_or_from_spring_amqp() {
        var begun = new CopyOnWriteArrayList<String>();
        var saga = Saga.named("shipping", 1, Shipping.class)
                .startedBy(OrderPlaced.class, OrderPlaced::getId, order -> new Shipping(order.id))
                .local("note", (state, tx) -> {
                    begun.add(state.order());
                    return state;
                });
        var tidings = applications.start(
                each -> each.store(InMemoryStore.create()).saga(saga).event(orderPlaced()));

        tidings.publisher().publish(order("7"));
        try (var old = applications.broker().connect()) {
            old.start();
            var typed = MessageProperties.none().headers(Map.of("__TypeId__", OrderPlaced.class.getName()));
            old.publish(new OutgoingMessage("orders", "placed", typed, "{\"id\":\"8\"}".getBytes(UTF_8)), null, true);
        }

        await().untilAsserted(() -> assertThat(begun).containsExactlyInAnyOrder("7", "8"));
        assertThat(saga.describe()).contains("OrderPlaced");
    }

    @Test
    void interceptors_and_upcasters_apply() {
        var upcaster = new Upcaster("order.placed", "1.1.0", data -> data.put("note", "old"));
        applications.start(each -> each.format(CloudEventsJson.format().upcasting(List.of(upcaster)))
                .event(orderPlaced().version("1.1.0"))
                .subscribe(on(OrderPlaced.class)));
        var older = applications.start(each -> each.event(orderPlaced()).interceptor(new MessageInterceptor() {
            @Override
            public PublishOptions publishing(Record data, PublishOptions options) {
                return options.extension("order", ((OrderPlaced) EventClass.Carrier.unwrap(data)).id);
            }
        }));

        older.publisher().publish(order("7"));

        var message = take(handled);
        assertThat(message.extensions()).containsEntry("order", "7");
        assertThat(message.data())
                .hasFieldOrPropertyWithValue("note", "old")
                .hasFieldOrPropertyWithValue("prices", order("7").prices);
    }

    @Test
    void an_object_that_no_subscriber_could_read_is_refused_at_the_call() {
        var publisher = applications
                .start(each -> each.event(orderPlaced()).event(EventClass.of(Scanned.class, "page.scanned")))
                .publisher();
        var large = order("7");
        large.note = "x".repeat(Limits.DEFAULT.maxBytes());
        Map<String, Object> nested = Map.of();
        for (int i = 0; i < Limits.DEFAULT.maxDepth(); i++) nested = Map.of("in", nested);
        var deep = new Scanned(large.at, new byte[0], nested);

        assertThatThrownBy(() -> publisher.publish(large)).hasMessageContaining("the limit is");
        assertThatThrownBy(() -> publisher.publish(deep)).hasMessageContaining("nests deeper");
        assertThatThrownBy(() -> publisher.publish(new Card())).hasMessageContaining("EventClass.of(Card.class");
    }

    @Test
    void a_declaration_that_cannot_work_fails_the_start() {
        assertRefused(each -> each.subscribe(on(OrderPlaced.class)), "EventClass.of(OrderPlaced.class");
        assertRefused(each -> each.event(orderPlaced()).event(orderPlaced()), "two EventClass declarations");
        assertRefused(each -> each.event(EventClass.of(UserCreated.class, "a.b")), "has both @EventType");
        assertRefused(each -> each.event(EventClass.of(Guests.class, "a.b")), "Person.name has @Personal");
        assertRefused(
                each -> each.event(EventClass.of(Runnable.class, "a.b")).subscribe(on(Runnable.class)),
                "cannot be read from JSON");
        assertRefused(
                each -> each.event(orderPlaced())
                        .project(Projection.named("orders").on(OrderPlaced.class, (event, tx) -> {})),
                "need a record with @EventType");
    }

    private void assertRefused(UnaryOperator<Tidings.Builder> settings, String why) {
        assertThatThrownBy(() -> settings.apply(applications.builder().store(InMemoryStore.create()))
                        .build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(why);
    }
}
