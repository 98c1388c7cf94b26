package dev.tidings.console.failed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.Upcaster;
import dev.tidings.console.TestConsole;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.OutgoingMessage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages with a valid envelope and unreadable data, on an ordered queue. */
@ExtendWith(TestConsole.Extension.class)
@Tag("faults")
class UnfitDataTest {

    @EventType(value = "seat.booked", version = "1.1.0")
    record Booked(int seat) {}

    private final List<Integer> handled = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"{\"seat\":\"one\"}", "{\"seat\":1,\"breaksUpcaster\":true}"})
    void the_letter_is_found_and_blocks_its_subject_until_it_is_corrected(String data, TestConsole console) {
        var rows = start(console);
        send(console, structured("m1", data), structured("m1", data), structured("m2", "{\"seat\":2}"));
        await().untilAsserted(() -> assertThat(rows.states()).containsExactly("DEAD", "BEHIND"));

        for (var sought : List.of("m1", "flight-7", "story-1"))
            assertThat(console.viewer().page("message?id=" + sought).select("a").eachAttr("href"))
                    .contains("failed/orders/1");
        edit(console, envelope("m1", "{\"seat\":1}"));

        await().untilAsserted(() -> assertThat(handled).containsExactly(1, 2));
    }

    @ParameterizedTest
    @CsvSource({"{\"seat\":\"one\"}, 1", "no JSON, 1", "too large, 300000"})
    void in_binary_mode_any_body_blocks_its_subject_until_it_is_discarded(String text, int times, TestConsole console) {
        var rows = start(console);
        var headers = MessageProperties.none().headers(BinaryHeaders.of("m1", "/seats", "seat.booked", "flight-7"));
        send(
                console,
                new OutgoingMessage("", "seats", headers, text.repeat(times).getBytes(UTF_8)),
                structured("m2", "{\"seat\":2}"));
        await().untilAsserted(() -> assertThat(rows.states()).containsExactly("DEAD", "BEHIND"));

        var operator = console.operator();
        operator.submit(operator.page("failed/orders/1").expectFirst("#discard-form"), "why", "broken")
                .ok();

        await().untilAsserted(() -> assertThat(handled).containsExactly(2));
    }

    @Test
    void a_letter_that_an_earlier_release_stored_without_its_id_can_fail_again_and_be_corrected(TestConsole console) {
        var rows = start(console)
                .dead(envelope("m1", "{}"))
                .set("queue = 'seats', source = null, message_id = null, subject = null, type = null");

        edit(console, envelope("m1", "{\"seat\":\"one\"}"));
        await().untilAsserted(() -> assertThat(rows.states()).containsExactly("DEAD"));
        edit(console, envelope("m1", "{\"seat\":1}"));

        await().untilAsserted(() -> assertThat(handled).containsExactly(1));
    }

    private FailedRows start(TestConsole console) {
        var upcaster = Upcaster.to("seat.booked", "1.1.0", data -> {
            if (data.containsKey("breaksUpcaster")) throw new IllegalStateException("broken");
        });
        console.run(
                "orders",
                builder -> builder.format(CloudEventsJson.format().upcasting(List.of(upcaster)))
                        .subscribe(Subscription.of("seats")
                                .ordered()
                                .on(
                                        Booked.class,
                                        (message, tx) ->
                                                handled.add(message.data().seat()))));
        return new FailedRows(console);
    }

    private static void edit(TestConsole console, String body) {
        var operator = console.operator();
        operator.submit(operator.page("failed/orders/1/edit").expectFirst("#edit-form"), "body", body)
                .ok();
    }

    private static void send(TestConsole console, OutgoingMessage... messages) {
        try (var publisher = console.broker().connect()) {
            publisher.start();
            for (var message : messages)
                publisher.publish(message, null, true).toCompletableFuture().join();
        }
    }

    private static OutgoingMessage structured(String id, String data) {
        return new OutgoingMessage(
                "", "seats", MessageProperties.none(), envelope(id, data).getBytes(UTF_8));
    }

    private static String envelope(String id, String data) {
        return """
            {"specversion":"1.0","type":"seat.booked","dataschema":"urn:tidings:schema:seat.booked:1.0.0","data":%s,
             "id":"%s","source":"/seats","subject":"flight-7","correlationid":"story-1"}""".formatted(data, id);
    }
}
