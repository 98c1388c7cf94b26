package dev.tidings.simulation.engines;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A handler that does not return is reported, and a timeout ends its attempt. */
class StuckHandlersTest {

    private static final BellPressed NORTH = new BellPressed("north", 1);
    private static final Subscription ONE_ATTEMPT = Subscription.of(Stage.QUEUE).retry(Backoff.none());

    private final Stage stage = new Stage();

    @Test
    void a_handler_is_stuck_from_its_second_minute_to_its_end() {
        var sampled = new ArrayList<Integer>();
        var one = stage.start(
                "one",
                instance -> ONE_ATTEMPT.on(
                        BellPressed.class, instance.opens((message, tx) -> instance.waits(ofMinutes(5)))),
                builder -> builder.listener(new TidingsListener() {
                    @Override
                    public void sampled(Sample sample) {
                        sampled.add(sample.queues().getFirst().stuckHandlers());
                    }
                }));
        stage.publish(NORTH);

        stage.passes(ofSeconds(59));
        assertThat(one.stuckHandlers()).isEmpty();
        stage.passes(ofSeconds(20));
        assertThat(one.stuckHandlers()).isEqualTo(Map.of(Stage.QUEUE, 1));
        assertThat(sampled).startsWith(0).endsWith(1);
        stage.passes(ofMinutes(5));
        assertThat(one.stuckHandlers()).isEmpty();
        assertThat(stage.opened()).hasSize(1);
    }

    @Test
    void a_handler_within_a_long_timeout_is_not_stuck() {
        var one = ignoringInterrupts(ONE_ATTEMPT.timeout(ofMinutes(10)), ofMinutes(9));
        stage.publish(NORTH);

        stage.passes(ofMinutes(8));

        assertThat(one.stuckHandlers()).isEmpty();
        stage.until(() -> stage.opened().size() == 1);
    }

    @Test
    void each_timeout_uses_an_attempt_and_no_late_handler_commits() {
        var one = ignoringInterrupts(
                ONE_ATTEMPT.retry(Backoff.fixed(ofSeconds(1)).attempts(2)).timeout(ofSeconds(5)), ofSeconds(40));
        stage.publish(NORTH);

        stage.until(() -> stage.deadLetters().size() == 1);
        assertThat(one.stuckHandlers()).isEqualTo(Map.of(Stage.QUEUE, 2));
        stage.passes(ofMinutes(2));

        assertThat(one.stuckHandlers()).isEmpty();
        assertThat(stage.begun()).hasSize(2);
        assertThat(stage.opened()).isEmpty();
    }

    @Test
    void each_message_of_a_batch_has_the_whole_timeout() {
        ignoringInterrupts(ONE_ATTEMPT.concurrency(1).batched(5).timeout(ofSeconds(5)), ofSeconds(4));
        publish(6);

        stage.until(() -> stage.opened().size() == 6);

        assertThat(stage.begun()).hasSize(6);
    }

    @Test
    void only_the_late_message_of_a_batch_is_parked() {
        stage.start(
                "one",
                instance -> ONE_ATTEMPT
                        .concurrency(1)
                        .batched(5)
                        .timeout(ofSeconds(5))
                        .on(
                                BellPressed.class,
                                instance.opens((message, tx) ->
                                        instance.waits(message.data().time() == 3 ? ofDays(1) : ofSeconds(1)))));
        publish(6);

        stage.until(() -> stage.opened().size() == 5 && stage.deadLetters().size() == 1);

        assertThat(stage.opened()).extracting(DoorOpened::time).containsExactlyInAnyOrder(0, 1, 2, 4, 5);
    }

    @Test
    void threads_that_never_end_do_not_pile_up() {
        ignoringInterrupts(ONE_ATTEMPT.concurrency(1).timeout(ofSeconds(1)), ofDays(1));
        publish(110);

        stage.passes(ofMinutes(10));

        assertThat(stage.begun()).hasSize(101);
    }

    private void publish(int bells) {
        IntStream.range(0, bells).forEach(time -> stage.publish(new BellPressed("north", time)));
    }

    private Instance ignoringInterrupts(Subscription subscription, Duration work) {
        return stage.start(
                "one",
                instance -> subscription.on(BellPressed.class, instance.opens((message, tx) -> {
                    try {
                        instance.waits(work);
                    } catch (InterruptedException e) {
                        instance.waits(work);
                    }
                })));
    }
}
