package dev.tidings.simulation.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Limits;
import dev.tidings.MessageHandler;
import dev.tidings.Ordering;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Waiting messages share a transaction, and a problem with one message affects no other. */
class BatchesTest {

    private static final BellPressed FIRST = new BellPressed("first", 0);
    private static final int LENGTH_OF_AN_ID = 36;

    private final Stage stage = new Stage();

    @Test
    void waiting_messages_share_a_transaction() {
        handledBy((message, tx) -> {});

        whileTheFirstIsHandled(() -> publish(5));

        assertThat(stage.opened()).hasSize(6);
        assertThat(stage.begun()).hasSize(6);
        assertThat(transactions()).as("the first, four of them, the last").isEqualTo(3);
        assertThat(stage.called("Inbox.look")).hasSize(3);
    }

    @Test
    void two_messages_also_share_a_transaction() {
        handledBy((message, tx) -> {});

        whileTheFirstIsHandled(() -> publish(2));

        assertThat(transactions()).isEqualTo(2);
    }

    @Test
    void a_batch_splits_at_a_failed_message() {
        handledBy((message, tx) -> {
            if (message.data().time() == 3) throw new IllegalStateException("the bell is broken");
        });

        whileTheFirstIsHandled(() -> publish(4));

        assertThat(stage.opened()).extracting(Stage.DoorOpened::time).containsExactly(0, 1, 2, 4);
        assertThat(stage.begun()).extracting(each -> each.bell().time()).containsExactly(0, 1, 2, 3, 1, 2, 3, 4);
        assertThat(stage.deadLetters()).hasSize(1);
    }

    @Test
    void a_split_batch_begins_no_transaction_after_the_stop() {
        var one = stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .concurrency(1)
                        .batched(8)
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            instance.waits(ofSeconds(1));
                            if (message.data().time() == 3) throw new IllegalStateException("the bell is broken");
                        })));
        stage.publish(FIRST);
        stage.until(() -> stage.begun().size() == 1);
        publish(6);
        stage.until(() -> stage.begun().size() == 4);

        one.stopConsuming();

        stage.until(one::hasStopped);
        assertThat(stage.begun()).extracting(each -> each.bell().time()).containsExactly(0, 1, 2, 3);
        assertThat(stage.broker().waiting(Stage.QUEUE)).isEqualTo(6);
    }

    @Test
    void a_failed_message_publishes_nothing() {
        handledBy((message, tx) -> {
            tx.publish(new Stage.DoorOpened("half open", message.data().time()));
            if (message.data().time() == 2) throw new IllegalStateException("the bell is broken");
        });

        whileTheFirstIsHandled(() -> publish(3));

        assertThat(stage.opened().stream().filter(each -> each.door().equals("half open")))
                .extracting(Stage.DoorOpened::time)
                .containsExactly(0, 1, 3);
    }

    @Test
    void a_duplicate_in_the_same_batch_is_skipped() {
        handledBy((message, tx) -> {});
        var copied = PublishOptions.none().id("copied").time(stage.time());

        whileTheFirstIsHandled(() -> {
            stage.publish(new BellPressed("door", 1), copied);
            stage.publish(new BellPressed("door", 2));
            stage.publish(new BellPressed("door", 1), copied);
            stage.publish(new BellPressed("door", 3));
        });

        assertThat(stage.begun()).extracting(each -> each.bell().time()).containsExactly(0, 1, 2, 3);
        assertThat(transactions()).isEqualTo(2);
    }

    @Test
    void a_known_duplicate_does_not_split_the_batch() {
        handledBy((message, tx) -> {});
        var copied = PublishOptions.none().id("copied").time(stage.time());
        stage.publish(new BellPressed("door", 7), copied);
        stage.until(() -> stage.opened().size() == 1);

        whileTheFirstIsHandled(() -> {
            stage.publish(new BellPressed("door", 7), copied);
            publish(3);
        });

        assertThat(stage.begun()).extracting(each -> each.bell().time()).containsExactly(7, 0, 1, 2, 3);
        assertThat(transactions()).isEqualTo(3);
    }

    @Test
    void unusable_messages_are_parked_without_their_batch() {
        handledBy((message, tx) -> {});

        whileTheFirstIsHandled(() -> {
            stage.publish(new byte[LENGTH_OF_AN_ID + 1]);
            stage.publish(new BellPressed("door", 1));
            stage.publish("nothing".getBytes(UTF_8));
            stage.publish(new BellPressed("door", 2));
        });

        stage.until(() -> stage.deadLetters().size() == 2);
        assertThat(stage.deadLetters())
                .extracting(each -> each.failure().reason())
                .containsExactlyInAnyOrder("too-large", "malformed");
        assertThat(transactions()).isEqualTo(2);
    }

    @Test
    void redelivered_messages_are_claimed_one_by_one() {
        var one = handledBy((message, tx) -> {});
        stage.publish(FIRST);
        publish(3);
        stage.until(() -> stage.begun().size() == 1);

        one.kill();
        one.start();

        stage.until(() -> stage.opened().size() == 4);
        assertThat(stage.called("UnhandledMessages.begin")).hasSize(4);
    }

    @Test
    void an_ordered_batch_takes_one_message_of_each_subject() {
        handledBy(Ordering.BLOCK, (message, tx) -> {});

        whileTheFirstIsHandled(() -> {
            for (int time = 1; time <= 3; time++)
                stage.publish(new BellPressed("front", time), new BellPressed("back", time));
        });

        assertThat(timesOf("front")).containsExactly(1, 2, 3);
        assertThat(timesOf("back")).containsExactly(1, 2, 3);
        assertThat(transactions()).isEqualTo(4);
    }

    @Test
    void an_ordered_batch_leaves_out_a_subject_behind_a_dead_letter() {
        handledBy(Ordering.BLOCK, (message, tx) -> {
            if (message.data().equals(new BellPressed("back", 1)))
                throw new IllegalStateException("the bell is broken");
        });

        whileTheFirstIsHandled(() -> {
            for (int time = 1; time <= 3; time++)
                for (var door : List.of("front", "back", "side")) stage.publish(new BellPressed(door, time));
        });

        assertThat(timesOf("back")).isEmpty();
        assertThat(timesOf("front")).containsExactly(1, 2, 3);
        assertThat(timesOf("side")).containsExactly(1, 2, 3);
    }

    private List<Integer> timesOf(String door) {
        return stage.opened().stream()
                .filter(each -> each.door().equals(door))
                .map(Stage.DoorOpened::time)
                .toList();
    }

    @Test
    @Tag("faults")
    void a_batch_advances_the_inbox() {
        handledBy((message, tx) -> {});
        // Before the first handled message, the retention is measured from the start.
        for (int hours = 0; hours < 48; hours += 2) stage.passes(ofHours(2));
        stage.publish(FIRST, at(stage.time().minus(ofDays(2))));
        stage.until(() -> stage.begun().size() == 1);
        publish(3);
        stage.until(() -> stage.opened().size() == 4);
        stage.passes(ofMinutes(2));

        stage.publish(new BellPressed("door", 9), at(stage.time().minus(ofDays(8))));

        stage.until(() -> stage.deadLetters().size() == 1);
        assertThat(stage.deadLetters().getFirst().failure().reason()).isEqualTo("too-old-to-deduplicate");
        assertThat(stage.begun()).extracting(each -> each.bell().time()).doesNotContain(9);
    }

    private static PublishOptions at(Instant time) {
        return PublishOptions.none().time(time);
    }

    private void whileTheFirstIsHandled(Runnable others) {
        int before = stage.begun().size();
        stage.publish(FIRST);
        stage.until(() -> stage.begun().size() == before + 1);
        others.run();
        stage.until(() -> stage.broker().waiting(Stage.QUEUE) + stage.broker().unsettled(Stage.QUEUE) == 0);
    }

    private void publish(int count) {
        for (int time = 1; time <= count; time++) stage.publish(new BellPressed("door", time));
    }

    private int transactions() {
        return stage.called("Inbox.add").size();
    }

    /** Starts an instance whose first message takes a second. */
    private Stage.Instance handledBy(MessageHandler<BellPressed> work) {
        return handledBy(Ordering.NONE, work);
    }

    private Stage.Instance handledBy(Ordering ordering, MessageHandler<BellPressed> work) {
        return stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .concurrency(1)
                        .batched(4)
                        .ordered(ordering)
                        .retry(Backoff.none())
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (message.data().equals(FIRST)) instance.waits(ofSeconds(1));
                            work.on(message, tx);
                        })),
                builder -> builder.limits(Limits.DEFAULT.maxBytes(LENGTH_OF_AN_ID)));
    }
}
