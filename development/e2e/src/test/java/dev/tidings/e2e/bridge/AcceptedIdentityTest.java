package dev.tidings.e2e.bridge;

import static java.time.temporal.ChronoUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.ForeignMessage;
import dev.tidings.Message;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Transport;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The application gives the id and the time by which the inbox tells a duplicate. */
class AcceptedIdentityTest {

    @RegisterExtension
    final Harbour harbour = new Harbour(Transport.POSTGRES);

    private final Tidings tidings = harbour.start(harbour.noting(harbour.queue));

    private void accept(String source, String id, int number, Instant time) {
        tidings.accept(
                harbour.queue,
                ForeignMessage.of(source, id, "ship.loaded", Harbour.dataOf(number, 1))
                        .time(time));
    }

    @Test
    void a_missing_time_is_reported_unless_the_sender_is_said_to_have_none() {
        accept("urn:test:timeless", "a", 0, Message.UNKNOWN_TIME);
        accept("urn:test:timed", "a", 1, Instant.now());
        tidings.accept(harbour.queue, ForeignMessage.cloudEvent("""
            {"specversion":"1.0","id":"e1","source":"urn:test:far","type":"ship.loaded","time":"%s","data":%s}""".formatted(Instant.now(), Harbour.dataOf(2, 1))));
        await().until(() -> harbour.effects().equals(List.of(0, 1, 2)));
        assertThat(tidings.troubles()).isEmpty();

        tidings.accept(harbour.queue, AcceptTest.loaded(3, 1));

        await().untilAsserted(() -> assertThat(tidings.troubles().toString())
                .contains("risky-setup", harbour.queue, "urn:test:partner", "without a time"));
    }

    /** Kafka's offsets begin anew if somebody recreates the topic. */
    @Test
    @Tag("faults")
    void an_id_that_comes_again_for_a_later_message_is_reported_but_not_a_repeated_send() {
        var first = Instant.now().minus(2, HOURS);
        accept("urn:test:resent", "a", 0, first);
        accept("urn:test:recreated", "payments-0-0", 1, first);
        await().until(() -> harbour.effects().size() == 2);

        accept("urn:test:resent", "a", 0, first.plusSeconds(90));
        accept("urn:test:recreated", "payments-0-0", 2, Instant.now());

        await().untilAsserted(() -> assertThat(tidings.troubles().toString())
                .contains("risky-setup", "urn:test:recreated", "payments-0-0")
                .doesNotContain("urn:test:resent"));
    }
}
