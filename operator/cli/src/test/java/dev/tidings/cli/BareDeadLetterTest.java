package dev.tidings.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The tool shows, explains and replays a bare message, which has its id only in a field. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class BareDeadLetterTest {

    @EventType("customer.created")
    record Customer(String eventId) {}

    @Test
    void a_bare_message_is_shown_explained_and_replayed(Parts parts) throws Exception {
        var schema = parts.freshSchema();
        var broker = InMemoryBroker.create();
        var fails = new AtomicBoolean(true);
        var id = UUID.randomUUID().toString();
        var body = "{\"eventId\":\"" + id + "\"}";
        try (var other = broker.connect();
                var tidings = Tidings.builder()
                        .source("urn:test:mail")
                        .broker(broker.connect())
                        .format(CloudEventsJson.format())
                        .store(PostgresStore.of(parts.dataSource(), schema))
                        .recordHistory(true)
                        .subscribe(Subscription.of("mail.customers")
                                .typeFrom(Place.header("kind"))
                                .idFrom(Place.field("eventId"))
                                .retry(Backoff.none())
                                .on(Customer.class, (message, tx) -> {
                                    if (fails.get()) throw new IllegalStateException("no room");
                                }))
                        .build()) {
            tidings.start();
            other.start();
            var properties = MessageProperties.none().headers(Map.of("kind", "customer.created"));
            other.publish(new OutgoingMessage("", "mail.customers", properties, body.getBytes(UTF_8)), null, true);
            var number =
                    await().until(() -> tidings.deadLetters().list(UnhandledFilter.ALL, 0, 1), all -> !all.isEmpty())
                                    .getFirst()
                                    .id()
                            + "";
            var operator = parts.atDatabase();

            assertThat(operator.run("dlq", "show", number, "--schema", schema).out())
                    .containsPattern("id:? +" + id)
                    .containsPattern("type:? +customer.created")
                    .contains("kind: customer.created")
                    .doesNotContain("cloudEvents_");
            fails.set(false);
            assertThat(operator.run("dlq", "replay", number, "--schema", schema).exitCode())
                    .isZero();

            await().untilAsserted(() -> assertThat(operator.run("explain", id).out())
                    .containsSubsequence("dead letter of mail.customers", "handled by mail.customers"));
        }
    }
}
