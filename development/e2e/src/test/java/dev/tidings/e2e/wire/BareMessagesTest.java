package dev.tidings.e2e.wire;

import static dev.tidings.Place.constant;
import static dev.tidings.Place.field;
import static dev.tidings.Place.header;
import static dev.tidings.Place.messageId;
import static dev.tidings.Place.routingKey;
import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Applications;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.store.Failure;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.rabbit.retry.RepublishMessageRecoverer;

/** A subscription reads the bare JSON of other programs. */
@Tag("faults")
class BareMessagesTest {

    @EventType(value = "customer.created", exchange = "customers", routingKey = "created")
    @BinaryMode(headers = {"__TypeId__=com.acme.Customer", "kind=CustomerCreated"})
    record Customer(long id, String email) {}

    @EventType(value = "order.created", exchange = "orders", routingKey = "created")
    record Order(long id) {}

    @EventType("customer.imported")
    @BinaryMode(headers = "__TypeId__=com.acme.Customer")
    record Twin(long id) {}

    private static final String ASSEMBLY =
            ", Acme.Sales.Messages, Version=1.0.0.0, Culture=neutral, PublicKeyToken=null";
    private static final String HIERARCHY = "Acme.Sales.CustomerLeft" + ASSEMBLY + ";Acme.Sales.ICustomerEvent"
            + ASSEMBLY + ";Acme.Sales.IAudited" + ASSEMBLY;

    @EventType(value = "customer.left", exchange = "customers")
    @BinaryMode(headers = "NServiceBus.EnclosedMessageTypes=" + HIERARCHY)
    record Left(long id) {}

    private static final String ADA = "{\"id\":7,\"email\":\"ada@example.org\",\"meta\":{\"eventId\":\"e-1\"}}";
    private static final String GRACE = "{\"id\":8,\"email\":\"grace@example.org\",\"meta\":{\"eventId\":\"e-2\"}}";
    private static final MessageProperties TYPED =
            MessageProperties.none().headers(Map.of("__TypeId__", "com.acme.Customer"));

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final BlockingQueue<Message<?>> handled = new LinkedBlockingQueue<>();
    private final AtomicBoolean fails = new AtomicBoolean();

    private final MessageHandler<Object> handler = (message, tx) -> {
        if (fails.get()) throw new IllegalStateException("no room");
        handled.add(message);
    };

    private Subscription customers() {
        return Subscription.of(QUEUE)
                .on(Customer.class, handler)
                .concurrency(1)
                .retry(Backoff.exponential(Duration.ofMillis(10)).attempts(2));
    }

    private Subscription byHeader() {
        return customers().typeFrom(header("__TypeId__"));
    }

    private Tidings start(Subscription subscription) {
        return applications.start(
                application -> application.store(store).recordHistory(true).subscribe(subscription));
    }

    private void send(String json) {
        send("customers", "created", TYPED, json);
    }

    private void send(String exchange, String key, MessageProperties properties, String json) {
        try (var client = applications.broker().connect()) {
            client.start();
            client.publish(new OutgoingMessage(exchange, key, properties, json.getBytes(UTF_8)), null, true);
        }
    }

    private static List<DeadLetter> deadLetters(Tidings tidings, int count) {
        return await().until(() -> tidings.deadLetters().list(UnhandledFilter.ALL, 0, 10), all -> all.size() == count);
    }

    private List<Event> history(String id) {
        return store.parts().history().find(List.of(id), 100).stream()
                .map(Entry::event)
                .toList();
    }

    @Test
    void without_the_setting_the_dead_letter_names_it() {
        var tidings = start(customers());

        send(ADA);

        assertThat(deadLetters(tidings, 1).getFirst().failure().detail())
                .contains("the attribute type is missing", "typeFrom(…)", "type-from");
    }

    @Test
    void type_id_and_subject_come_from_their_places() {
        // snippet: bare
        var subscription = Subscription.of("mail.customers")
                .typeFrom(header("__TypeId__"))
                .idFrom(field("meta.eventId"))
                .subjectFrom(field("id"))
                .on(Customer.class, handler);
        // end
        start(subscription.ordered());

        send(ADA);

        var message = take(handled);
        assertThat(message.data()).isEqualTo(new Customer(7, "ada@example.org"));
        assertThat(List.of(message.type(), message.id(), message.correlationId()))
                .containsExactly("customer.created", "e-1", "e-1");
        assertThat(message.subject()).isEqualTo("7");
        assertThat(message.source()).hasToString("urn:tidings:bare:customer.created");
        assertThat(message.time()).isEqualTo(Message.UNKNOWN_TIME);
    }

    @ParameterizedTest
    @CsvSource({
        "routing-key, message-id, m-1",
        "message-type, header:number, 12",
        "field:kind, field:id, 7",
        "header:name, field:id, 7",
        "constant:customer.created, field:id, 7"
    })
    void each_kind_of_place_can_be_read_from_its_text(String type, String id, String expected) {
        start(customers().typeFrom(Place.parse(type)).idFrom(Place.parse(id)));
        var headers = Map.<String, Object>of("number", 12L, "name", "customer.created");

        send(
                "customers",
                "created",
                new MessageProperties(null, "UTF-8", "m-1", null, null, "customer.created", null, null, headers),
                "{\"other\":{\"id\":1},\"list\":[{\"id\":2}],\"id\":7,\"email\":\"a\",\"kind\":\"CustomerCreated\"}");

        assertThat(take(handled).id()).isEqualTo(expected);
        assertThat(Place.parse(type)).hasToString(type);
    }

    @Test
    void a_declared_value_may_be_longer_than_the_name_of_a_type() {
        var name = "NServiceBus.EnclosedMessageTypes";
        start(customers().on(Left.class, handler).typeFrom(header(name)).atLeastOnce());

        send("customers", "customer.left", TYPED.headers(Map.of(name, HIERARCHY)), ADA);

        assertThat(HIERARCHY).hasSizeGreaterThan(255);
        assertThat(take(handled).data()).isEqualTo(new Left(7));
    }

    @Test
    void a_duplicate_takes_effect_once_and_an_equal_id_of_another_type_is_none() {
        start(customers().on(Order.class, handler).typeFrom(routingKey()).idFrom(field("id")));

        send(ADA);
        send(ADA);
        send("orders", "created", MessageProperties.none(), "{\"id\":7}");

        assertThat(take(handled).data()).isEqualTo(new Customer(7, "ada@example.org"));
        assertThat(take(handled).data()).isEqualTo(new Order(7));
    }

    @Test
    void a_bare_message_and_its_cloud_event_are_one_message() {
        // snippet: assume-source
        var subscription = Subscription.of("mail.customers")
                .typeFrom(header("__TypeId__"))
                .idFrom(messageId())
                .assumeSource(URI.create("urn:acme:customers"), Customer.class);
        // end
        start(subscription.on(Customer.class, handler).on(Order.class, handler).concurrency(1));
        var moved = applications
                .start(application -> application.source("urn:acme:customers").types(Customer.class, Order.class))
                .publisher();

        send("customers", "created", TYPED.messageId("m-1"), ADA);
        moved.publish(new Customer(7, "ada@example.org"), PublishOptions.none().id("m-1"));
        var structured = moved.publish(new Order(1));

        assertThat(take(handled).id()).isEqualTo("m-1");
        assertThat(take(handled)).isEqualTo(structured);
    }

    @Test
    void a_cloud_event_without_its_content_type_keeps_its_attributes() {
        start(byHeader().idFrom(field("email")));

        send("{\"id\":\"c-1\",\"source\":\"/c\",\"type\":\"customer.created\",\"data\":" + ADA
                + ",\"specversion\":\"1.0\"}");

        assertThat(take(handled).id()).isEqualTo("c-1");
    }

    @Test
    void a_failed_message_is_retried_parked_and_replayed_under_its_id() {
        var tidings = start(byHeader().idFrom(field("meta.eventId")));
        fails.set(true);
        send(ADA);
        var letter = deadLetters(tidings, 1).getFirst();
        assertThat(letter.message().id()).isEqualTo("e-1");
        assertThat(tidings.deadLetters().find(letter.id()).orElseThrow().properties())
                .isEqualTo(TYPED);

        fails.set(false);
        tidings.deadLetters().replay(letter.id(), GRACE.getBytes(UTF_8));

        var message = take(handled);
        assertThat(message.id()).isEqualTo("e-1");
        assertThat(message.data()).isEqualTo(new Customer(8, "grace@example.org"));
        await().untilAsserted(() ->
                assertThat(history("e-1")).containsSubsequence(Event.RETRIED, Event.DEAD_LETTER, Event.HANDLED));
    }

    @Test
    void at_least_once_keeps_both_of_two_equal_messages_and_each_keeps_its_id() {
        var tidings = start(byHeader().atLeastOnce());
        fails.set(true);
        send(ADA);
        send(ADA);
        var letters = deadLetters(tidings, 2);

        fails.set(false);
        for (var letter : letters) tidings.deadLetters().replay(letter.id());

        assertThat(List.of(take(handled).id(), take(handled).id()))
                .doesNotHaveDuplicates()
                .allMatch(id -> letters.stream()
                        .anyMatch(letter -> id.equals(letter.message().id())));
    }

    @Test
    void immediate_attempts_see_the_same_random_id() {
        start(Subscription.of(QUEUE)
                .typeFrom(constant("customer.created"))
                .atLeastOnce()
                .retry(Backoff.exponential(Duration.ofHours(1)).immediately(1))
                .on(Customer.class, (message, tx) -> {
                    handled.add(message);
                    if (!fails.getAndSet(true)) throw new IllegalStateException("no room");
                }));

        send(ADA);

        assertThat(take(handled).id()).isEqualTo(take(handled).id());
    }

    @Test
    void a_message_of_an_unknown_type_waits_and_is_a_duplicate_of_a_copy_that_the_next_version_handled() {
        var old = start(Subscription.of(QUEUE)
                .on(Order.class, handler)
                .typeFrom(header("__TypeId__"))
                .idFrom(field("id")));
        send("", QUEUE, TYPED, ADA);
        send("", QUEUE, TYPED, GRACE);
        await().until(() -> old.retries().list(UnhandledFilter.ALL, 0, 10).size() == 2);
        old.retries().cancel(UnhandledFilter.ALL, "until the next version runs");
        deadLetters(old, 2);
        old.close();

        var next = start(byHeader().idFrom(field("id")));
        send(ADA);
        await().until(() -> history("7").contains(Event.HANDLED));
        for (var letter : deadLetters(next, 2)) next.deadLetters().replay(letter.id());

        await().until(() ->
                history("7").contains(Event.DUPLICATE) && history("8").contains(Event.HANDLED));
        assertThat(history("7")).containsOnlyOnce(Event.HANDLED);
        deadLetters(next, 0);
    }

    @ParameterizedTest
    @CsvSource({"header:__TypeId__, com.acme.Customer", "routing-key, created"})
    void a_version_that_knows_the_type_handles_its_dead_letters_when_it_starts(String place, String value)
            throws Exception {
        var bare = new IncomingMessage(QUEUE, "customers", "created", TYPED, ADA.getBytes(UTF_8));
        var key = new InboxKey(QUEUE, URI.create("urn:tidings:bare:" + value), "7", Message.UNKNOWN_TIME);
        store.parts()
                .unhandled()
                .messages()
                .store(
                        new UnhandledMessage(bare, key, value, null, "7", false),
                        new Failure(0, 0, "unknown-type", "no handler", null, null, null, true));

        start(customers().typeFrom(Place.parse(place)).idFrom(field("id")));

        assertThat(take(handled).data()).isEqualTo(new Customer(7, "ada@example.org"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"email":"a"}              | invalid-envelope | the id of customer.created is missing: field:id
        {"id":null}                | invalid-envelope | choose atLeastOnce()
        {"id":""}                  | invalid-envelope | is missing
        {"id":1.5}                 | invalid-envelope | is missing
        [7]                        | invalid-envelope | is missing
        {"id":"a b"}               | invalid-envelope | visible ASCII
        {"id":7,"id":8}            | malformed        | unique names
        {"id":7,"email":"a"} x     | malformed        | well-formed
        hello                      | malformed        | well-formed
        {"id":7}                   | invalid-data     | $.email
        """)
    void an_unreadable_message_is_parked_and_can_be_corrected(String json, String reason, String detail) {
        var tidings = start(byHeader().idFrom(field("id")));

        send(json);

        var letter = deadLetters(tidings, 1).getFirst();
        assertThat(letter.failure().reason()).isEqualTo(reason);
        assertThat(letter.failure().detail()).contains(detail);
        tidings.deadLetters().replay(letter.id(), ADA.getBytes(UTF_8));
        assertThat(take(handled).id()).isEqualTo("7");
    }

    @Test
    void a_header_may_hold_its_text_as_bytes() {
        var tidings = start(byHeader().idFrom(header("id")));
        var type = "com.acme.Customer".getBytes(UTF_8);

        for (var id : List.of("e-1".getBytes(UTF_8), new byte[] {(byte) 0xFF}))
            send("customers", "created", TYPED.headers(Map.of("__TypeId__", type, "id", id)), ADA);

        assertThat(take(handled).id()).isEqualTo("e-1");
        assertThat(deadLetters(tidings, 1).getFirst().failure().detail()).contains("header:id has no text");
    }

    @Test
    void a_message_without_its_type_is_parked() {
        var tidings = start(byHeader().atLeastOnce());

        send("customers", "created", MessageProperties.none(), ADA);

        assertThat(deadLetters(tidings, 1).getFirst().failure().detail())
                .startsWith("the type is missing: header:__TypeId__");
    }

    @Test
    void a_message_that_is_moved_back_from_the_dead_letter_queue_has_its_first_routing_key() {
        applications.start(application -> application.subscribe(
                customers().typeFrom(routingKey()).atLeastOnce().retry(Backoff.none())));
        fails.set(true);
        send(ADA);
        var letters = applications.deadLetters();
        var dead = take(letters).message();
        applications.publishRaw(dead.properties(), dead.body());
        var deadAgain = take(letters).message();

        fails.set(false);
        applications.publishRaw(deadAgain.properties(), deadAgain.body());

        assertThat(take(handled).data()).isEqualTo(new Customer(7, "ada@example.org"));
    }

    /** Spring's RepublishMessageRecoverer fills most of a frame with a stack trace. */
    @Test
    void a_dead_letter_with_an_enormous_header_keeps_its_type_and_its_tenant() {
        applications.start(
                application -> application.subscribe(byHeader().atLeastOnce().retry(Backoff.none())));
        fails.set(true);
        var headers = Map.<String, Object>of(
                "__TypeId__",
                "com.acme.Customer",
                "x-tenant-id",
                "acme",
                "x-exception-stacktrace",
                "x".repeat(100_000));

        send("customers", "created", MessageProperties.none().headers(headers), ADA);

        assertThat(take(applications.deadLetters()).message().properties().headers())
                .containsKeys("__TypeId__", "x-tenant-id")
                .doesNotContainKey("x-exception-stacktrace");
    }

    @Test
    void a_message_that_the_broker_has_dead_lettered_has_its_first_routing_key() {
        start(customers().typeFrom(routingKey()).atLeastOnce());
        var deaths = List.of(
                Map.of("exchange", "retries", "routing-keys", List.of("wait")),
                Map.of("exchange", "customers", "routing-keys", List.of("created")));

        send("", QUEUE, MessageProperties.none().headers(Map.of("x-death", deaths)), ADA);

        assertThat(take(handled).type()).isEqualTo("customer.created");
    }

    @Test
    void a_message_that_spring_amqp_has_parked_has_its_first_routing_key() {
        start(customers().typeFrom(routingKey()).atLeastOnce());
        var headers = Map.<String, Object>of(
                RepublishMessageRecoverer.X_ORIGINAL_EXCHANGE, "customers",
                RepublishMessageRecoverer.X_ORIGINAL_ROUTING_KEY, "created");

        send("", QUEUE, MessageProperties.none().headers(headers), ADA);

        assertThat(take(handled).type()).isEqualTo("customer.created");
    }

    @Test
    void a_subscription_that_would_lose_a_guarantee_does_not_start() {
        var refusals = Map.of(
                byHeader(), "duplicates cannot be detected",
                byHeader().idFrom(routingKey()), "routing-key cannot be the id",
                byHeader().idFrom(messageId()).ordered(), "subjectFrom(…)",
                customers().idFrom(messageId()), "typeFrom(…)",
                byHeader().atLeastOnce().on(Twin.class, handler), "both have the value com.acme.Customer",
                byHeader().atLeastOnce().and(Subscription.of(QUEUE)), "duplicates cannot be detected");

        refusals.forEach((subscription, why) -> assertThatThrownBy(() -> start(subscription))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(QUEUE, why));
        assertThatThrownBy(() -> byHeader().and(Subscription.of(QUEUE).typeFrom(routingKey())))
                .hasMessageContaining("two subscriptions set typeFrom");
    }
}
