package dev.tidings.e2e.wire;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Personal;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.RawData;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.UserCreated;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PersonalCipher;
import dev.tidings.spring.Subscribe;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An audit log that has no records for the messages that it gets. */
class PatternHandlerTest {

    private static final String QUEUE = "audit.queue";

    @EventType("user.renamed")
    record UserRenamed(
            String userId,
            @Personal(of = "userId") @Nullable String name) {}

    @BinaryMode
    @EventType("user.left")
    record UserLeft(String userId) {}

    @EventType("order.noted")
    record OrderNoted(int number) {}

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final List<Message<RawData>> seen = new CopyOnWriteArrayList<>();
    private final MessageHandler<RawData> noting = (message, tx) -> seen.add(message);

    @Test
    void each_matching_message_takes_effect_once() {
        var auditLog = new AuditLog();
        // snippet: pattern
        var subscription = Subscription.of("audit.queue").onPattern("user.events", "user.*", (message, tx) -> {
            auditLog.add(message.type(), message.data().text());
        });
        // end
        var publisher = start(subscription.concurrency(1)).publisher();
        var created = new UserCreated("ada", "ada@example.org");

        var first = publisher.publish(created);
        publisher.publish(created, PublishOptions.none().id(first.id()).time(first.time()));
        publisher.publish(new OrderNoted(1));
        publisher.publish(new UserLeft("ada"));

        await().until(() -> auditLog.lines.size() >= 2);
        assertThat(auditLog.lines)
                .containsExactly(
                        "user.created {\"userId\":\"ada\",\"email\":\"ada@example.org\"}",
                        "user.left {\"userId\":\"ada\"}");
    }

    @Test
    void the_handler_gets_the_attributes_and_the_route() {
        var sent = start(audit()).publisher().publish(new UserCreated("ada", "ada@example.org"));

        await().until(() -> seen.size() == 1);
        assertThat(seen.getFirst())
                .usingRecursiveComparison()
                .ignoringFields("data")
                .isEqualTo(sent);
        assertThat(seen.getFirst().data())
                .returns("user.events", RawData::exchange)
                .returns("user.created", RawData::routingKey)
                .asString()
                .doesNotContain("ada@");
    }

    @Test
    void a_message_goes_to_the_handler_of_its_type_or_else_of_its_exchange() {
        var others = new CopyOnWriteArrayList<String>();
        var publisher = start(audit().on(UserCreated.class, (message, tx) -> others.add("typed"))
                        .and(Subscription.of(QUEUE)
                                .onPattern("order.events", "#", (message, tx) -> others.add("order")))
                        .batched(10))
                .publisher();

        publisher.publish(new UserCreated("ada", "ada@example.org"));
        publisher.publish(new OrderNoted(1));
        publisher.publish(new UserLeft("ada"));

        await().until(() -> others.size() + seen.size() == 3);
        assertThat(others).containsExactlyInAnyOrder("typed", "order");
        assertThat(seen).extracting(Message::type).containsExactly("user.left");
    }

    @Test
    void a_dead_letter_blocks_its_subject_until_it_is_replayed() {
        var isBroken = new AtomicBoolean(true);
        var tidings = start(Subscription.of(QUEUE)
                .onPattern("user.events", "#", (message, tx) -> {
                    if (isBroken.get() && message.data().text().contains("first")) throw new IllegalStateException();
                    seen.add(message);
                })
                .retry(Backoff.exponential(Duration.ofMillis(1)).attempts(2))
                .ordered());
        var first = tidings.publisher().publish(new UserCreated("ada", "first"));
        var second = tidings.publisher().publish(new UserCreated("ada", "second"));
        var other = tidings.publisher().publish(new UserCreated("bob", "other"));
        await().until(() -> tidings.deadLetters().count(ALL) == 1 && !seen.isEmpty());

        isBroken.set(false);
        tidings.deadLetters()
                .replay(tidings.deadLetters().list(ALL, 0, 1).getFirst().id());

        await().until(() -> seen.size() == 3);
        assertThat(seen).extracting(Message::id).containsExactly(other.id(), first.id(), second.id());
    }

    @Test
    void personal_data_stays_encrypted_although_the_service_has_the_key() {
        var tidings = start(audit().on(UserCreated.class, (message, tx) -> {}));

        tidings.inTransaction(tx -> tx.publish(new UserRenamed("ada", "Ada Lovelace")));

        await().until(() -> seen.size() == 1);
        assertThat(seen.getFirst().data().text()).contains(PersonalCipher.MARK).doesNotContain("Lovelace");
    }

    @Test
    void a_message_for_a_later_version_waits_for_its_handler() {
        var orders = new CopyOnWriteArrayList<OrderNoted>();
        var later = audit().on(OrderNoted.class, (message, tx) -> orders.add(message.data()));
        start(later).close();
        var old = start(audit());

        old.publisher().publish(new OrderNoted(1));
        await().until(() -> !old.retries().list(ALL, 0, 1).isEmpty());
        old.close();
        start(later);

        await().until(() -> orders.size() == 1);
        assertThat(seen).isEmpty();
    }

    @Test
    void a_message_that_comes_straight_to_the_queue_matches_by_its_origin_or_its_type() {
        start(audit().concurrency(1));
        var moved = Map.<String, Object>of(
                DeadLetterHeaders.ORIGIN_EXCHANGE, "user.events", DeadLetterHeaders.ORIGIN_ROUTING_KEY, "user.old");

        send("", QUEUE, MessageProperties.none().headers(moved), "{\"id\":\"1\",\"type\":\"other.name\",\"data\":1}");
        send("", QUEUE, MessageProperties.none(), "{\"id\":\"2\",\"type\":\"user.sent\",\"data\":2}");

        await().until(() -> seen.size() == 2);
        assertThat(seen).extracting(message -> message.data().routingKey()).containsExactly("user.old", QUEUE);
    }

    @Test
    void bare_json_takes_effect_once_and_other_bytes_are_parked() {
        var tidings = start(audit().typeFrom(Place.routingKey())
                .idFrom(Place.field("event_id"))
                .concurrency(1));

        for (var body : List.of("{\"event_id\": 1}", "{\"event_id\": 1}", "<xml/>", "{\"event_id\": 2}"))
            send("user.events", "user.imported", MessageProperties.none(), body);

        await().until(() -> seen.size() >= 2 && tidings.deadLetters().count(ALL) == 1);
        assertThat(seen)
                .extracting(Message::type, message -> message.data().text())
                .containsExactly(
                        tuple("user.imported", "{\"event_id\": 1}"), tuple("user.imported", "{\"event_id\": 2}"));
    }

    @Test
    void each_instance_gets_the_matching_messages_of_a_broadcast() {
        var listens = new CountDownLatch(2);
        start(audit().broadcast(listens::countDown));
        var second = start(audit().broadcast(listens::countDown));
        await().until(() -> listens.getCount() == 0);

        second.publisher().publish(new UserLeft("ada"));

        await().until(() -> seen.size() == 2);
    }

    @Test
    void two_patterns_for_one_message_are_refused() {
        assertThatThrownBy(() -> audit().and(Subscription.of(QUEUE).onPattern("user.events", "#", noting)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("can match both user.* on user.events and # on user.events");
    }

    private Subscription audit() {
        return Subscription.of(QUEUE).onPattern("user.events", "user.*", noting);
    }

    private Tidings start(Subscription subscription) {
        return applications.start(builder -> builder.store(store)
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32]))
                .types(UserCreated.class, UserRenamed.class, UserLeft.class, OrderNoted.class)
                .subscribe(subscription));
    }

    private void send(String exchange, String key, MessageProperties properties, String body) {
        try (var client = applications.broker().connect()) {
            client.start();
            client.publish(new OutgoingMessage(exchange, key, properties, body.getBytes(UTF_8)), null, true)
                    .toCompletableFuture()
                    .join();
        }
    }

    private static final class AuditLog {
        private final List<String> lines = new CopyOnWriteArrayList<>();

        void add(String type, String json) {
            lines.add(type + " " + json);
        }
    }

    /** The guide's form for Spring. The starter's tests run such a method. */
    static class Auditor {
        private final AuditLog auditLog = new AuditLog();

        // snippet: pattern-spring
        @Subscribe(
                queue = "audit.queue",
                exchange = {"user.events", "order.events"},
                pattern = "#")
        void record(Message<RawData> message) {
            auditLog.add(message.type(), message.data().text());
        }
        // end
    }
}
