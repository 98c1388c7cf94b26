package dev.tidings.e2e.wire;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Personal;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.personal.PersonalDataTest;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A type in binary mode is bare JSON for other programs, and a whole CloudEvent for Tidings. */
class BinaryModeTest {

    // snippet: binary-mode
    @EventType(value = "customer.created", exchange = "customers")
    @BinaryMode(headers = "__TypeId__=com.acme.Customer")
    record Customer(@Subject long id, String email) {}
    // end

    @EventType(value = "customer.invited", exchange = "customers")
    @BinaryMode
    record Invited(@Subject String id, @Personal String name, ZonedDateTime at) {}

    @EventType("header.unnamed")
    @BinaryMode(headers = "com.acme.Customer")
    record Unnamed() {}

    @EventType("header.reserved")
    @BinaryMode(headers = "cloudEvents_id=1")
    record Reserved() {}

    @EventType("header.routing")
    @BinaryMode(headers = "CC=other")
    record Routing() {}

    @EventType("header.twice")
    @BinaryMode(headers = {"a=1", "a=2"})
    record Twice() {}

    private static final Customer ADA = new Customer(7, "ada@example.org");
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final BlockingQueue<Message<?>> handled = new LinkedBlockingQueue<>();
    private final BlockingQueue<IncomingMessage> seen = new LinkedBlockingQueue<>();

    private Tidings start(Subscription subscription) {
        var other = applications.broker().connect();
        other.start();
        other.declare(Topology.empty().bind("customers", "#", "other"));
        other.consume("other", 10, delivery -> seen.add(delivery.message()));
        return applications.start(application ->
                application.store(store).masterKeys(PersonalDataTest.MASTER_KEY).subscribe(subscription));
    }

    @ParameterizedTest
    @ValueSource(strings = {"publisher", "outbox", "schedule"})
    void the_body_is_the_record_and_a_subscriber_gets_all_attributes(String way) {
        var tidings = start(Subscription.of(QUEUE).on(Customer.class, (message, tx) -> handled.add(message)));
        var options = PublishOptions.none()
                .id("c-1")
                .extension("tenant", "Zoë \"1\"")
                .correlation(new Correlation("chain", "cause", TRACE, "a=b"));

        Message<?> sent = switch (way) {
            case "publisher" -> tidings.publisher().publish(ADA, options);
            case "outbox" -> tidings.callInTransaction(tx -> tx.publish(ADA, options));
            default ->
                tidings.callInTransaction(tx -> tx.schedule(Duration.ofMillis(1), ADA, options))
                        .message();
        };

        var raw = take(seen);
        assertThat(raw.body()).asString(UTF_8).isEqualTo("{\"id\":7,\"email\":\"ada@example.org\"}");
        assertThat(raw.properties().contentType()).isEqualTo("application/json");
        assertThat(raw.properties().headers())
                .containsEntry("__TypeId__", "com.acme.Customer")
                .containsEntry("cloudEvents_subject", "7")
                .containsEntry("traceparent", TRACE);
        assertThat(take(handled)).isEqualTo(sent);
    }

    @Test
    void personal_data_stays_encrypted_and_zones_survive_a_corrected_replay() {
        var at = ZonedDateTime.parse("2026-07-01T12:00:00+02:00[Europe/Berlin]");
        var tidings = start(Subscription.of(QUEUE).retry(Backoff.none()).on(Invited.class, (message, tx) -> {
            if (message.data().name().equals("Ada Lovlace")) throw new IllegalStateException("misspelt");
            handled.add(message);
        }));
        tidings.inTransaction(tx -> tx.publish(new Invited("ada", "Ada Lovlace", at)));
        var body = new String(take(seen).body(), UTF_8);
        assertThat(body).doesNotContain("Lovlace");
        var letters = tidings.deadLetters();
        long id = await().until(() -> letters.list(UnhandledFilter.ALL, 0, 1), all -> !all.isEmpty())
                .getFirst()
                .id();

        letters.replay(
                id, body.replaceAll("tidings:personal:[\\w-]+", "Ada Lovelace").getBytes(UTF_8));

        assertThat(take(handled).data()).isEqualTo(new Invited("ada", "Ada Lovelace", at));
    }

    @Test
    void headers_that_a_dead_letter_could_not_keep_are_refused_at_the_call() {
        var tidings = applications.start(application -> application.types(Customer.class));
        var options = PublishOptions.none();
        for (int i = 0; i < 32; i++) options = options.extension("e" + i, "x".repeat(1024));
        var large = options;

        assertThatThrownBy(() -> tidings.publisher().publish(ADA, large))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("customer.created: the headers would have");
    }

    @Test
    void an_invalid_header_is_refused_at_the_start() {
        for (var type : List.of(Unnamed.class, Reserved.class, Routing.class, Twice.class))
            assertThatThrownBy(() -> MessageTypes.of(type))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll(type.getName(), "invalid header");
    }
}
