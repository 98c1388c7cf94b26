package dev.tidings.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecord.Wait;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PublishRetryTest {

    private static final PublishOutcome REFUSED = new PublishOutcome.Refused("the queue is full");
    private static final PublishOutcome NOT_SENT = new PublishOutcome.NotSent("no connection");
    private static final Duration PATIENCE = Duration.ofHours(24);
    private static final Duration AGE = Duration.ofHours(25);

    @Test
    void a_refused_row_waits_up_to_a_minute() {
        assertThat(Stream.of(0, 1, 2, 5, 6, 1_000)
                        .<Wait>map(attempts -> PublishRetry.after(row(attempts), REFUSED, true, PATIENCE)
                                .orElseThrow()
                                .until())
                        .toList())
                .isEqualTo(Stream.of(1, 2, 4, 32, 60, 60)
                        .map(seconds -> new Wait.For(Duration.ofSeconds(seconds)))
                        .toList());
    }

    @Test
    void without_a_connection_rows_wait_in_the_relay() {
        assertThat(PublishRetry.after(row(0), NOT_SENT, true, PATIENCE)).isEmpty();
        assertThat(PublishRetry.after(row(0), unknown(Duration.ofSeconds(1)), false, PATIENCE))
                .isEmpty();
        assertThat(PublishRetry.after(row(0), new PublishOutcome.Confirmed(), true, PATIENCE))
                .isEmpty();
    }

    @Test
    void a_row_whose_connection_has_stalled_before_it_ended_waits_for_the_late_copy() {
        assertThat(PublishRetry.after(row(0), unknown(Duration.ofSeconds(9)), false, PATIENCE))
                .hasValueSatisfying(
                        held -> assertThat(held.until()).isEqualTo(new OutboxRecord.Wait.For(PublishRetry.LATE_COPY)));
    }

    @Test
    void a_row_is_held_after_four_seconds_without_answer() {
        assertThat(PublishRetry.after(row(0), unknown(Duration.ofSeconds(4)), true, PATIENCE))
                .isEmpty();
        assertThat(PublishRetry.after(row(0), unknown(Duration.ofMillis(4_001)), true, PATIENCE))
                .hasValueSatisfying(held -> assertThat(held.reason()).isEqualTo("no answer within 4 s"));
    }

    @Test
    void an_unroutable_row_is_held_even_without_a_connection() {
        var unroutable = new PublishOutcome.Unroutable("commands", "receipt.write");

        assertThat(PublishRetry.after(row(0), unroutable, false, PATIENCE))
                .hasValueSatisfying(held -> assertThat(held.reason())
                        .isEqualTo("no queue is bound to exchange commands for routing key receipt.write"));
    }

    @Test
    void a_reply_without_a_queue_is_finally_given_up() {
        var noQueue = new PublishOutcome.Unroutable("", "saga.order.1.replies");

        assertThat(PublishRetry.after(row(9), noQueue, true, PATIENCE)).hasValueSatisfying(held -> {
            assertThat(held.until()).isEqualTo(new Wait.ForAPerson());
            assertThat(held.reason()).isEqualTo("given up after 24 h: there is no queue saga.order.1.replies");
        });
        assertThat(PublishRetry.after(row(9), noQueue, true, AGE))
                .as("not yet")
                .hasValueSatisfying(held -> assertThat(held.until()).isInstanceOf(Wait.For.class));
        assertThat(PublishRetry.after(row(9), new PublishOutcome.Unroutable("order.commands", "ship"), true, PATIENCE))
                .as("a command, whose owner may yet come")
                .hasValueSatisfying(held -> assertThat(held.until()).isInstanceOf(Wait.For.class));
    }

    @Test
    void the_reason_tells_a_short_patience_in_minutes() {
        var noQueue = new PublishOutcome.Unroutable("", "saga.order.1.replies");

        assertThat(Stream.of(
                                Duration.ofSeconds(20),
                                Duration.ofMinutes(30),
                                Duration.ofMinutes(90),
                                Duration.ofHours(2))
                        .map(patience -> PublishRetry.after(row(9), noQueue, true, patience)
                                .orElseThrow()
                                .reason()
                                .replaceFirst(":.*", ""))
                        .toList())
                .containsExactly(
                        "given up after 20 s", "given up after 30 min", "given up after 90 min", "given up after 2 h");
    }

    @Test
    void a_row_waits_only_for_rows_outside_its_batch() {
        var first = row(1, 1L, null);
        var second = row(1, 2L, 1L);
        var third = row(1, 3L, 2L);
        var behindMissing = row(1, 5L, 4L);
        var behindThat = row(1, 6L, 5L);
        var inAnotherLane = row(2, 7L, 1L);

        assertThat(PublishRetry.behindOthers(List.of(first, second, third, behindMissing, behindThat, inAnotherLane)))
                .containsExactly(behindMissing, behindThat, inAnotherLane);
    }

    @Test
    void a_row_behind_another_waits_until_that_one_leaves() {
        assertThat(PublishRetry.behind(row(1, 2L, 1L)))
                .isEqualTo(new OutboxRecord.Held(
                        new OutboxRecord.Key(1, 2), new Wait.Behind(), "behind an earlier message of its subject"));
    }

    private static PublishOutcome unknown(Duration waited) {
        return new PublishOutcome.Unknown(waited);
    }

    private static OutboxRecord row(int attempts) {
        return new OutboxRecord(1, 1, pending(), null, attempts > 0, attempts, AGE);
    }

    private static OutboxRecord row(int lane, long id, @Nullable Long behind) {
        return new OutboxRecord(lane, id, pending(), behind, false, 0, AGE);
    }

    private static PendingMessage pending() {
        return new PendingMessage(new OutgoingMessage("x", "k", MessageProperties.none(), new byte[0]), "ada", true);
    }
}
