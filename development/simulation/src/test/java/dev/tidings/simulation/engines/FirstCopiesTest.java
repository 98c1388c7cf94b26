package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.Outbox;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Only a delivery that the inbox cannot know yet skips its lookup. */
class FirstCopiesTest {

    private final Stage stage = new Stage();

    @Test
    void a_first_copy_needs_no_lookup() {
        deliver(bornAt(start(plain -> plain).time()));

        assertThat(stage.opened()).hasSize(1);
        assertThat(stage.called("Inbox.look")).isEmpty();
    }

    @Test
    void a_message_without_the_mark_is_looked_up() {
        var marked = bornAt(start(plain -> plain).time());

        deliver(new OutgoingMessage("", Stage.QUEUE, Copy.unmarked(marked.properties()), marked.body()));

        assertThat(stage.called("Inbox.look")).hasSize(1);
    }

    @Test
    void an_old_first_copy_is_looked_up() {
        deliver(bornAt(start(plain -> plain).time().minus(Outbox.LASTS)));

        assertThat(stage.called("Inbox.look")).hasSize(1);
    }

    @Test
    void a_redelivered_first_copy_is_looked_up() {
        var one = start(plain -> plain);
        one.kill();
        var other = stage.broker().connect();
        other.start();
        other.consume(Stage.QUEUE, 1, delivery -> {});
        one.start();
        other.publish(bornAt(one.time()), null, true);

        other.close();
        stage.passes(ofMillis(10));

        assertThat(stage.called("Inbox.look")).hasSize(1);
    }

    @Test
    void the_handler_does_not_run_for_a_copy_that_has_kept_the_mark() {
        var message = bornAt(start(plain -> plain).time());

        deliver(message);
        deliver(message);

        assertThat(stage.begun()).hasSize(1);
    }

    @Test
    void a_queue_that_blocks_subjects_looks_up_a_first_copy() {
        deliver(bornAt(start(Subscription::ordered).time()));

        assertThat(stage.called("Inbox.look")).hasSize(1);
    }

    @Test
    void a_dead_letter_lacks_the_mark() {
        var one = stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE).retry(Backoff.none()).on(BellPressed.class, (message, tx) -> {
                    throw new IllegalStateException("broken");
                }));

        deliver(bornAt(one.time()));

        var dead = stage.store()
                .deadLetters()
                .find(stage.deadLetters().getFirst().id())
                .orElseThrow();
        assertThat(dead.properties().headers()).doesNotContainKey(Copy.HEADER);
    }

    private Instance start(UnaryOperator<Subscription> change) {
        return stage.start(
                "one",
                instance -> change.apply(
                        Subscription.of(Stage.QUEUE).on(BellPressed.class, instance.opens((message, tx) -> {}))));
    }

    private OutgoingMessage bornAt(Instant time) {
        var id = new TimeOrderedIds(() -> time, stage.simulation().random())
                .next()
                .toString();
        var message = Message.builder(id, URI.create("urn:other"), "bell.pressed", new BellPressed("front", 1))
                .time(time)
                .subject("front")
                .correlationId("any")
                .build();
        var properties = new MessageProperties(
                null, null, id, null, null, null, "urn:other", time, Map.of(Copy.HEADER, "first"));
        return new OutgoingMessage(
                "", Stage.QUEUE, properties, stage.format().encode(message).body());
    }

    private void deliver(OutgoingMessage message) {
        var other = stage.broker().connect();
        other.start();
        other.publish(message, null, true);
        stage.passes(ofMillis(10));
    }
}
