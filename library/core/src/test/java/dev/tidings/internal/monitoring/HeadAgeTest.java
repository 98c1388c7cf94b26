package dev.tidings.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.monitoring.QueueSample.Age;
import dev.tidings.spi.monitoring.QueueSample.Certainty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeadAgeTest {

    private static final Instant BEGIN = Instant.parse("2026-12-24T18:00:00Z");

    private final HeadAge head = new HeadAge();

    private Age held(int second, int publishedAt) {
        var message = new HeldMessage(BEGIN.plusSeconds(publishedAt), null, null);
        return head.at(BEGIN.plusSeconds(second), List.of(message), new QueueDepth(5, 1));
    }

    private Age told(int second, long waiting, int consumers) {
        return head.at(BEGIN.plusSeconds(second), List.of(), new QueueDepth(waiting, consumers));
    }

    private static Age age(int seconds, Certainty certainty) {
        return new Age(Duration.ofSeconds(seconds), certainty);
    }

    @Test
    void a_message_that_is_here_has_an_exact_age() {
        assertThat(held(30, 12)).isEqualTo(age(18, Certainty.EXACT));
    }

    @Test
    void a_message_without_a_date_does_not_hide_a_late_one() {
        var held = List.of(new HeldMessage(null, Message.UNKNOWN_TIME, null), new HeldMessage(BEGIN, BEGIN, null));

        assertThat(head.at(BEGIN.plusSeconds(90), held, new QueueDepth(0, 1))).isEqualTo(age(90, Certainty.ESTIMATE));
    }

    @Test
    void an_empty_queue_has_nothing_old() {
        assertThat(told(0, 0, 1)).isEqualTo(Age.NONE);
    }

    @Test
    void messages_without_consumers_date_from_the_last_zero() {
        told(0, 0, 1);

        assertThat(told(10, 3, 0)).isEqualTo(age(10, Certainty.ESTIMATE));
        assertThat(told(20, 100, 0)).isEqualTo(age(20, Certainty.ESTIMATE));
    }

    @Test
    void messages_from_before_the_first_sample_have_no_age() {
        assertThat(told(0, 10_000, 0)).isEqualTo(Age.UNKNOWN);
    }

    @Test
    void the_first_message_belongs_to_another_instance_that_consumes() {
        told(0, 0, 1);

        assertThat(told(10, 3, 1)).isEqualTo(Age.UNKNOWN);
    }

    @Test
    void an_instance_between_two_deliveries_knows_the_age() {
        held(10, 5);

        assertThat(told(20, 100, 1)).isEqualTo(age(15, Certainty.ESTIMATE));
        assertThat(told(30, 100, 2)).isEqualTo(Age.UNKNOWN);
    }

    @Test
    void a_queue_without_a_leader_does_not_look_empty() {
        told(0, 0, 1);
        told(10, 100, 0);

        assertThat(told(20, 0, 0)).isEqualTo(Age.UNKNOWN);
        assertThat(told(30, 120, 0)).isEqualTo(age(30, Certainty.ESTIMATE));
    }

    @Test
    void a_queue_that_was_emptied_counts_from_then() {
        told(0, 0, 1);
        told(10, 100, 0);
        told(20, 0, 0);

        assertThat(told(30, 2, 0)).isEqualTo(age(10, Certainty.ESTIMATE));
    }

    @Test
    void a_broker_that_does_not_answer_leaves_no_age() {
        told(0, 0, 1);

        assertThat(head.at(BEGIN.plusSeconds(10), List.of(), null)).isEqualTo(Age.UNKNOWN);
    }

    @Test
    void the_brokers_age_counts_unless_this_instance_holds_an_older_message() {
        var now = BEGIN.plusSeconds(90);
        var depth = new QueueDepth(5, 2);
        var held = List.of(new HeldMessage(BEGIN, null, null));

        assertThat(head.at(now, List.of(), depth, Duration.ofSeconds(70))).isEqualTo(age(70, Certainty.EXACT));
        assertThat(head.at(now, held, depth, Duration.ofSeconds(70))).isEqualTo(age(90, Certainty.EXACT));
    }
}
