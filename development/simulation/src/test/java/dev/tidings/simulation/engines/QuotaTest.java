package dev.tidings.simulation.engines;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.RetryAfter;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The advice of the guide for a provider that allows five calls a second. Times are simulated. */
class QuotaTest {

    private final Stage stage = new Stage();
    private final Map<Long, Integer> callsBySecond = new HashMap<>();

    @Test
    void retry_after_alone_uses_up_the_attempts_of_a_backlog() {
        handleBacklog(Subscription.of(Stage.QUEUE));

        assertThat(stage.deadLetters()).isNotEmpty();
    }

    @Test
    void with_a_limit_on_the_rate_the_whole_backlog_is_handled() {
        handleBacklog(Subscription.of(Stage.QUEUE).maxPerSecond(5));

        assertThat(stage.deadLetters()).isEmpty();
    }

    private void handleBacklog(Subscription subscription) {
        stage.start(
                "one",
                instance -> subscription.on(BellPressed.class, instance.opens((message, tx) -> {
                    if (callsBySecond.merge(stage.now().toSeconds(), 1, Integer::sum) > 5)
                        throw new RetryAfter(ofSeconds(1));
                })));
        for (int time = 0; time < 100; time++) stage.publish(new BellPressed("door" + time, time));
        stage.passes(ofSeconds(40));
        assertThat(stage.opened().size() + stage.deadLetters().size()).isEqualTo(100);
    }
}
