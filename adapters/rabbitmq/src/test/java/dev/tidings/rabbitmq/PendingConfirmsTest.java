package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** H2: a return is matched to its message before that message's confirm counts. */
class PendingConfirmsTest {

    private final PendingConfirms confirms = new PendingConfirms(Duration.ofMinutes(1), () -> {});

    @Test
    void a_return_without_an_id_matches_by_number() {
        var routed = expect(1, null);
        var returned = expect(2, null);

        confirms.returned("e", "k", Properties.outgoing(PendingConfirms.numbered(MessageProperties.none(), 2)));
        confirms.acked(2, true);

        assertThat(outcomeOf(routed)).isEqualTo(new PublishOutcome.Confirmed());
        assertThat(outcomeOf(returned)).isEqualTo(new PublishOutcome.Unroutable("e", "k"));
    }

    @Test
    void a_return_for_a_repeated_id_makes_both_unknown() {
        var first = expect(1, "same");
        var second = expect(2, "same");

        confirms.returned(
                "e", "k", new BasicProperties.Builder().messageId("same").build());
        confirms.acked(2, true);

        assertThat(outcomeOf(first)).isInstanceOf(PublishOutcome.Unknown.class);
        assertThat(outcomeOf(second)).isInstanceOf(PublishOutcome.Unknown.class);
    }

    @Test
    void a_nack_counts_after_the_next_answer() {
        var refused = expect(1, "one");
        var confirmed = expect(2, "two");

        confirms.nacked(1, false);
        assertThat(refused.verdict().toCompletableFuture()).isNotDone();
        confirms.acked(2, false);

        assertThat(outcomeOf(refused)).isInstanceOf(PublishOutcome.Refused.class);
        assertThat(outcomeOf(confirmed)).isEqualTo(new PublishOutcome.Confirmed());
    }

    @Test
    void a_nack_followed_by_a_return_is_unroutable() {
        var unroutable = expect(1, "one");

        confirms.nacked(1, false);
        confirms.returned(
                "e", "k", new BasicProperties.Builder().messageId("one").build());

        assertThat(outcomeOf(unroutable)).isEqualTo(new PublishOutcome.Unroutable("e", "k"));
    }

    @Test
    void a_nack_for_several_refuses_each_of_them() {
        var first = expect(1, "one");
        var second = expect(2, "two");
        var third = expect(3, "three");

        confirms.nacked(2, true);
        confirms.acked(3, false);

        assertThat(outcomeOf(first)).isInstanceOf(PublishOutcome.Refused.class);
        assertThat(outcomeOf(second)).isInstanceOf(PublishOutcome.Refused.class);
        assertThat(outcomeOf(third)).isEqualTo(new PublishOutcome.Confirmed());
    }

    @Test
    void a_single_nack_does_not_settle_earlier_publishes() {
        var before = expect(1, "one");
        var refused = expect(2, "two");

        confirms.nacked(2, false);
        confirms.acked(1, false);

        assertThat(outcomeOf(before)).isEqualTo(new PublishOutcome.Confirmed());
        assertThat(outcomeOf(refused)).isInstanceOf(PublishOutcome.Refused.class);
    }

    @Test
    void a_single_ack_does_not_settle_earlier_publishes() {
        var before = expect(1, "one");
        var confirmed = expect(2, "two");

        confirms.acked(2, false);

        assertThat(outcomeOf(confirmed)).isEqualTo(new PublishOutcome.Confirmed());
        assertThat(before.verdict().toCompletableFuture()).isNotDone();
    }

    @Test
    void an_early_ack_does_not_confirm_later_publishes() {
        var first = expect(1, "one");
        confirms.acked(5, true);
        var second = expect(2, "two");

        assertThat(outcomeOf(first)).isEqualTo(new PublishOutcome.Confirmed());
        assertThat(second.verdict().toCompletableFuture()).isNotDone();
    }

    @Test
    void a_nack_without_another_answer_counts_later() {
        var refused = expect(1, "one");
        confirms.nacked(1, false);

        confirms.expire(System.nanoTime());
        assertThat(refused.verdict().toCompletableFuture()).isNotDone();
        confirms.expire(System.nanoTime() + Duration.ofSeconds(1).toNanos());

        assertThat(outcomeOf(refused)).isInstanceOf(PublishOutcome.Refused.class);
    }

    @Test
    void an_unanswered_publish_is_unknown_after_the_timeout() {
        var unanswered = expect(1, "one");

        confirms.expire(System.nanoTime() + Duration.ofSeconds(30).toNanos());
        assertThat(unanswered.verdict().toCompletableFuture()).isNotDone();
        confirms.expire(System.nanoTime() + Duration.ofMinutes(2).toNanos());

        assertThat(outcomeOf(unanswered)).isInstanceOf(PublishOutcome.Unknown.class);
    }

    @Test
    void a_return_of_an_unknown_message_changes_nothing() {
        var publish = expect(1, "one");

        confirms.returned(
                "e", "k", new BasicProperties.Builder().messageId("two").build());
        confirms.returned(
                "e", "other", new BasicProperties.Builder().messageId("one").build());
        confirms.returned(
                "other", "k", new BasicProperties.Builder().messageId("one").build());
        confirms.returned("e", "k", new BasicProperties());
        confirms.returned("e", "k", Properties.outgoing(PendingConfirms.numbered(MessageProperties.none(), 7)));
        confirms.acked(1, false);

        assertThat(outcomeOf(publish)).isEqualTo(new PublishOutcome.Confirmed());
    }

    @Test
    void a_return_followed_by_a_nack_is_unroutable() {
        var unroutable = expect(1, "one");

        confirms.returned(
                "e", "k", new BasicProperties.Builder().messageId("one").build());
        confirms.nacked(1, false);

        assertThat(outcomeOf(unroutable)).isEqualTo(new PublishOutcome.Unroutable("e", "k"));
    }

    @Test
    void a_second_nack_settles_the_first_publish() {
        var first = expect(1, "one");
        expect(2, "two");

        confirms.nacked(1, false);
        confirms.nacked(2, false);

        assertThat(outcomeOf(first)).isInstanceOf(PublishOutcome.Refused.class);
    }

    private Publish expect(long number, @Nullable String id) {
        var properties =
                id == null ? MessageProperties.none() : MessageProperties.none().messageId(id);
        var publish = new Publish(new OutgoingMessage("e", "k", properties, new byte[0]), () -> {});
        confirms.expect(number, publish);
        return publish;
    }

    /** Returns null if there is no verdict yet. */
    private static @Nullable PublishOutcome outcomeOf(Publish publish) {
        return publish.verdict().toCompletableFuture().getNow(null);
    }
}
