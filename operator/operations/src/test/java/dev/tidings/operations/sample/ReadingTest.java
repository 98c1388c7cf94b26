package dev.tidings.operations.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.operations.sample.Reading.Latest;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The server answers only when the test lets it, so a viewer that waited for it would never return. */
class ReadingTest {

    private static final Patience ENDLESS = new Patience(Duration.ofDays(1), Duration.ofDays(1));
    private static final Patience NONE = new Patience(Duration.ZERO, Duration.ZERO);

    private final Semaphore answers = new Semaphore(0);
    private final AtomicInteger questions = new AtomicInteger();
    private volatile Instant now = Instant.parse("2026-01-31T12:00:00Z");
    private volatile Duration answerTakes = Duration.ZERO;
    private volatile boolean isDown;
    private final Reading<Integer> reading = new Reading<>(this::answer, value -> isDown, () -> now);

    private Integer answer() {
        int number = questions.incrementAndGet();
        answers.acquireUninterruptibly();
        pass(answerTakes);
        return number;
    }

    @AfterEach
    void close() {
        reading.close();
        answers.release(10);
    }

    @Test
    void many_viewers_share_one_question() {
        answers.release(100);

        var seen =
                IntStream.range(0, 20).parallel().mapToObj(i -> look(ENDLESS)).toList();
        pass(Reading.SHORTEST_PAUSE.minusMillis(1));

        assertThat(seen).extracting(Latest::value).containsOnly(1);
        assertThat(look(ENDLESS).value()).isEqualTo(1);
        assertThat(questions).hasValue(1);
    }

    @Test
    void a_viewer_gets_the_last_answer_while_the_next_is_under_way() {
        var first = answered();
        pass(Reading.SHORTEST_PAUSE);

        assertThat(look(ENDLESS)).isEqualTo(first);

        answers.release();
        await().until(() -> Integer.valueOf(2).equals(look(ENDLESS).value()));
    }

    @Test
    void a_server_that_does_not_answer_gets_one_question_and_counts_as_silent() {
        var patience = new Patience(Reading.SILENCE, Reading.SILENCE);
        answered();
        pass(Duration.ofHours(1));
        assertThat(look(NONE).state().isCurrent()).isFalse();
        await().until(() -> questions.get() == 2);

        pass(Reading.SILENCE.plusSeconds(1));
        reading.outdate();

        assertThat(look(patience).state().isSilent()).isTrue();
        assertThat(questions).hasValue(2);
    }

    @Test
    void an_answer_that_began_before_an_action_does_not_serve_after_it() {
        reading.want();
        await().until(() -> questions.get() == 1);

        reading.outdate();
        answers.release(2);

        assertThat(look(ENDLESS).value()).isEqualTo(2);
    }

    @Test
    void after_an_action_nobody_waits_for_a_server_that_is_down() {
        answered();
        isDown = true;

        reading.outdate();

        assertThat(look(new Patience(Duration.ZERO, Duration.ofDays(1))).value())
                .isEqualTo(1);
    }

    @Test
    void a_slow_server_rests_longer() {
        answerTakes = Duration.ofSeconds(1);
        answered();
        reading.outdate();
        answered();

        pass(Reading.LONGEST_PAUSE.minusSeconds(1));
        reading.want();
        pass(Reading.SILENCE.plusSeconds(1));

        assertThat(look(NONE).state().isSilent())
                .as("an early question would be silent by now")
                .isFalse();
    }

    @Test
    void a_question_that_throws_is_asked_again() {
        var flaky = new Reading<>(
                () -> {
                    if (questions.incrementAndGet() == 1) throw new IllegalStateException("planted");
                    return "well";
                },
                value -> false,
                () -> now);
        assertThat(flaky.latest(ENDLESS, now).value()).isNull();

        pass(Reading.SHORTEST_PAUSE);

        assertThat(flaky.latest(ENDLESS, now).value()).isEqualTo("well");
    }

    private Latest<Integer> answered() {
        answers.release();
        return look(ENDLESS);
    }

    private Latest<Integer> look(Patience patience) {
        return reading.latest(patience, now);
    }

    private synchronized void pass(Duration time) {
        now = now.plus(time);
    }
}
