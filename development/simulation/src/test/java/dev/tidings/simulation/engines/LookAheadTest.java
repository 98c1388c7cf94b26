package dev.tidings.simulation.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One query of the inbox also asks for the deliveries that wait for a thread. */
class LookAheadTest {

    private static final int MANY = 200;

    @Test
    void a_full_queue_needs_few_queries() {
        var stage = new Stage();
        handling(stage, 8, ofMillis(10));
        for (int time = 0; time < MANY; time++) {
            stage.publish(new BellPressed("door", time));
            stage.passes(Duration.ofNanos(10_000)); // an id holds its time only if no other has the same
        }

        stage.until(() -> stage.opened().size() == MANY);

        assertThat(stage.called("Inbox.look")).size().isLessThanOrEqualTo(MANY / 5);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void the_handler_does_not_run_for_a_copy_that_was_asked_for_with_its_original(long seed) {
        var stage = new Stage(seed);
        handling(stage, 2, ofMillis(1));
        for (int time = 0; time < 10; time++) {
            var copied = PublishOptions.none().id("bell" + time).time(stage.time());
            for (int copy = 0; copy < 3; copy++) stage.publish(new BellPressed("door", time), copied);
        }

        stage.until(() -> stage.broker().waiting(Stage.QUEUE) + stage.broker().unsettled(Stage.QUEUE) == 0);

        assertThat(stage.begun()).hasSize(10);
    }

    @Test
    void the_handler_does_not_run_for_a_copy_that_was_forwarded_under_another_id() {
        var stage = new Stage();
        var first = handling(stage, 2, ofMillis(1));
        var original = new BellPressed("door", 0);
        stage.publish(original, PublishOptions.none().id("bell"));
        stage.until(() -> stage.opened().size() == 1 && stage.broker().unsettled(Stage.QUEUE) == 0);
        first.kill(); // it would remember the original by itself
        for (int time = 1; time <= 3; time++) stage.publish(new BellPressed("door", time));
        var forwarder = stage.broker().connect();
        forwarder.start();
        var properties = new MessageProperties(
                null, null, "forwarded", null, null, null, "urn:forwarder", stage.time(), Map.of());
        forwarder.publish(new OutgoingMessage("", Stage.QUEUE, properties, "bell".getBytes(UTF_8)), null, true);

        handling(stage, 2, ofMillis(1));
        stage.until(() -> stage.broker().waiting(Stage.QUEUE) + stage.broker().unsettled(Stage.QUEUE) == 0);

        assertThat(stage.begun()).map(Stage.Begun::bell).containsOnlyOnce(original);
    }

    @Test
    void a_fresh_timestamp_does_not_make_a_forgotten_message_new() {
        var stage = new Stage();
        var first = handling(stage, 2, ofMillis(1));
        stage.passes(ofSeconds(1)); // sets the inbox's horizon
        first.kill();
        var old = Message.builder("old", URI.create("urn:archive"), "bell.pressed", new BellPressed("door", 0))
                .time(stage.time().minus(Duration.ofDays(100)))
                .correlationId("any")
                .build();
        for (int time = 1; time <= 3; time++) stage.publish(new BellPressed("door", time));
        var archive = stage.broker().connect();
        archive.start();
        var properties =
                new MessageProperties(null, null, "old", null, null, null, "urn:archive", stage.time(), Map.of());
        archive.publish(
                new OutgoingMessage(
                        "", Stage.QUEUE, properties, stage.format().encode(old).body()),
                null,
                true);

        handling(stage, 2, ofMillis(1));

        stage.until(() -> stage.broker().waiting(Stage.QUEUE) + stage.broker().unsettled(Stage.QUEUE) == 0);
        assertThat(stage.begun()).map(Stage.Begun::bell).doesNotContain(old.data());
        assertThat(stage.deadLetters()).hasSize(1);
    }

    @Test
    void an_old_answer_is_asked_for_again() {
        var stage = new Stage();
        handling(stage, 1, ofSeconds(1));
        for (int time = 0; time < 6; time++) stage.publish(new BellPressed("door", time));

        stage.until(() -> stage.opened().size() == 6);

        assertThat(stage.called("Inbox.look")).hasSize(6);
    }

    private static Stage.Instance handling(Stage stage, int concurrency, Duration each) {
        return stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .concurrency(concurrency)
                        .retry(Backoff.none())
                        .on(BellPressed.class, instance.opens((message, tx) -> instance.waits(each))));
    }
}
