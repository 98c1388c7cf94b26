package dev.tidings.postgres.internal.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A publisher sends a message with unfit data, and then a corrected one with the same id. */
@Tag("faults")
class CorrectedMessageTest {
    @RegisterExtension
    final World world = new World();

    @EventType("seat.booked")
    record Booked(int seat) {}

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final List<Integer> attempts = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "once, false",
        "once, true",
        "at least once, false",
        "ordered, false",
        "ordered, true",
        "in memory, false"
    })
    void the_corrected_message_is_handled_and_the_letter_stays(String mode, boolean isDiscarded) {
        var seats = Subscription.of("seats")
                .retry(Backoff.fixed(Duration.ofMillis(1)))
                .on(Booked.class, (message, tx) -> {
                    attempts.add(message.data().seat());
                    if (attempts.size() == 1) throw new IllegalStateException("not yet");
                });
        try (var tidings = Tidings.builder()
                .source("urn:test")
                .format(CloudEventsJson.format())
                .broker(broker.connect())
                .store(mode.equals("in memory") ? InMemoryStore.create() : world.store())
                .subscribe(
                        switch (mode) {
                            case "ordered" -> seats.ordered();
                            case "at least once" -> seats.atLeastOnce();
                            default -> seats;
                        })
                .build()) {
            tidings.start();
            var letters = tidings.deadLetters();
            send("\"one\"");
            await().until(() -> letters.list(UnhandledFilter.ALL, 0, 10).size() == 1);
            if (isDiscarded) letters.discard(UnhandledFilter.ALL, "it comes again");

            send("1");

            await().untilAsserted(() -> assertThat(attempts).containsExactly(1, 1));
            assertThat(letters.list(UnhandledFilter.ALL, 0, 10)).hasSize(isDiscarded ? 0 : 1);
        }
    }

    private void send(String seat) {
        var body = """
                {"specversion":"1.0","type":"seat.booked","id":"m1","source":"/seats","subject":"7","data":{"seat":%s}}""".formatted(seat);
        try (var publisher = broker.connect()) {
            publisher.start();
            publisher
                    .publish(
                            new OutgoingMessage("", "seats", MessageProperties.none(), body.getBytes(UTF_8)),
                            null,
                            true)
                    .toCompletableFuture()
                    .join();
        }
    }
}
