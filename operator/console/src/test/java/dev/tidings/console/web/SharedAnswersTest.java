package dev.tidings.console.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SharedAnswersTest {

    private Instant now = Instant.EPOCH;
    private int questions;
    private final SharedAnswers answers = new SharedAnswers(() -> now);

    @Test
    void polls_of_one_address_share_an_answer_for_two_hundred_times_its_duration() {
        assertThat(poll("sagas", 100)).isOne();

        now = now.plusSeconds(19);
        assertThat(poll("sagas", 100)).isOne();
        now = now.plusSeconds(1);
        assertThat(poll("sagas", 100)).isEqualTo(2);
        assertThat(poll("events", 100)).isEqualTo(3);
    }

    @Test
    void a_very_slow_answer_serves_for_fifty_seconds() {
        poll("sagas", 10_000);

        now = now.plusSeconds(50);

        assertThat(poll("sagas", 1)).isEqualTo(2);
    }

    @Test
    void a_person_gets_a_new_answer_and_polls_do_not_go_back_behind_it() {
        poll("sagas", 100);

        assertThat(answers.of("sagas", false, () -> ask(100))).isEqualTo(2);
        assertThat(poll("sagas", 100)).isEqualTo(2);
    }

    @Test
    void only_one_poll_renews_an_answer() {
        poll("sagas", 100);
        now = now.plusSeconds(20);

        int meanwhile = answers.of("sagas", true, () -> poll("sagas", 100));

        assertThat(meanwhile).isOne();
    }

    @Test
    void no_answer_from_before_an_action_is_shared_after_it() {
        poll("events", 100);

        answers.of("sagas", true, () -> {
            int before = ask(100);
            answers.outdate();
            return before;
        });

        assertThat(poll("sagas", 100)).isEqualTo(3);
        assertThat(poll("events", 100)).isEqualTo(4);
    }

    private int poll(String address, int millis) {
        return answers.of(address, true, () -> ask(millis));
    }

    private int ask(int millis) {
        now = now.plus(Duration.ofMillis(millis));
        return ++questions;
    }
}
