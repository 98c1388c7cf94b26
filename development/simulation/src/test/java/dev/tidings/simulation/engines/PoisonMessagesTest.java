package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages that kill their process, and their neighbours. */
class PoisonMessagesTest {

    private static final BellPressed KILLER = new BellPressed("killer", 1);

    private final Stage stage = new Stage();
    private int atATime;
    private int mostAtATime;

    /**
     * The first death does not count, because only the broker notices it. The second one may be the fault of a
     * neighbour.
     */
    @ParameterizedTest
    @CsvSource({"1, 3", "3, 3", "4, 4", "10, 10", "1000, 10"})
    void a_killer_is_parked_after_three_to_ten_deaths(int attempts, int deaths) {
        start(attempts, UnaryOperator.identity());
        stage.publish(KILLER);

        stage.until(() -> stage.deadLetters().size() == 1);

        assertThat(stage.begun()).hasSize(deaths);
        var letter = stage.deadLetters().getFirst();
        assertThat(letter.failure().reason()).isEqualTo("its-process-died");
        assertThat(letter.failure().detail()).startsWith((deaths - 1) + " attempts did not finish");
        stage.passes(ofMinutes(2));
        assertThat(stage.begun()).hasSize(deaths);
    }

    @Test
    void neighbours_of_a_killer_run_alone() {
        start(3, UnaryOperator.identity());
        stage.publish(KILLER);
        for (int time = 2; time <= 6; time++) stage.publish(new BellPressed("neighbour", time));
        // All messages start together twice: at their delivery and at their redelivery.
        stage.until(() -> stage.begun().stream()
                        .filter(each -> each.bell().equals(KILLER))
                        .count()
                == 2);
        mostAtATime = 0;

        stage.until(() -> stage.opened().size() == 5 && stage.deadLetters().size() == 1);

        assertThat(mostAtATime).isEqualTo(1);
        assertThat(stage.deadLetters().getFirst().message().subject()).isEqualTo("killer");
    }

    @Test
    void new_messages_wait_for_a_suspect_to_finish() {
        startWithSuspect(ofSeconds(3).toMillis());
        var suspectBegan = stage.now();

        stage.publish(new BellPressed("neighbour", 2));

        stage.until(() -> stage.opened().size() == 2);
        assertThat(stage.opened()).extracting(Stage.DoorOpened::door).containsExactly("killer", "neighbour");
        assertThat(stage.now().minus(suspectBegan)).isBetween(ofSeconds(3), ofMillis(3_100));
    }

    @Test
    void a_suspect_that_fails_is_retried_normally() {
        stage.start(
                        "one",
                        instance -> Subscription.of(Stage.QUEUE)
                                .retry(Backoff.fixed(ofSeconds(1)).attempts(3))
                                .on(BellPressed.class, instance.opens((message, tx) -> {
                                    if (stage.begun().size() <= 2) instance.dies();
                                    if (stage.begun().size() == 3)
                                        throw new IllegalStateException("the bell is broken");
                                })))
                .supervised();

        stage.publish(KILLER);

        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.begun()).hasSize(4);
        assertThat(stage.begun().get(3).at().minus(stage.begun().get(2).at())).isBetween(ofSeconds(1), ofSeconds(3));
    }

    @Test
    void a_waiting_suspect_is_polled_five_times_a_second() {
        stage.start(
                        "one",
                        instance -> Subscription.of(Stage.QUEUE).on(BellPressed.class, instance.opens((message, tx) -> {
                            if (stage.begun().size() <= 4) instance.waits(ofSeconds(1));
                            if (stage.begun().size() <= 4) instance.dies();
                            instance.waits(ofSeconds(60));
                        })))
                .supervised();
        stage.publish(KILLER, new BellPressed("neighbour", 2));
        stage.until(() -> stage.begun().size() == 5);
        int before = stage.called("Returns.claim").size();

        stage.passes(ofSeconds(10));

        assertThat(stage.begun()).hasSize(5);
        assertThat(stage.called("Returns.claim").size() - before).isBetween(45, 60);
    }

    @Test
    void a_suspect_delays_others_for_five_seconds_at_most() {
        startWithSuspect(ofSeconds(60).toMillis());
        stage.publish(new BellPressed("neighbour", 2));
        var published = stage.now();

        stage.until(() -> stage.opened().size() == 1);

        assertThat(stage.opened()).extracting(Stage.DoorOpened::door).containsExactly("neighbour");
        assertThat(stage.now().minus(published)).isEqualTo(ofSeconds(5));
    }

    /** Returns during the third attempt of the killer, which the process survives. */
    private void startWithSuspect(long takes) {
        supervised(stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE).on(BellPressed.class, instance.opens((message, tx) -> {
                    if (!message.data().equals(KILLER)) return;
                    if (stage.begun().size() <= 2) instance.dies();
                    instance.waits(ofMillis(takes));
                }))));
        stage.publish(KILLER);
        stage.until(() -> stage.begun().size() == 3);
    }

    private void start(int attempts, UnaryOperator<Subscription> further) {
        supervised(stage.start(
                "one",
                instance -> further.apply(Subscription.of(Stage.QUEUE)
                                .retry(Backoff.fixed(ofSeconds(1)).attempts(attempts)))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            mostAtATime = Math.max(mostAtATime, ++atATime);
                            instance.waits(ofMillis(100));
                            if (message.data().equals(KILLER)) {
                                atATime = 0;
                                instance.dies();
                            }
                            atATime--;
                        }))));
    }

    private static void supervised(Instance instance) {
        instance.supervised();
    }
}
