package dev.tidings.simulation.engines;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Messages that wait for too long, and paused subscriptions. */
class WaitingTooLongTest {

    private final Stage stage = new Stage();

    @Test
    void messages_over_their_age_budget_are_late_until_handled() {
        var instance = stage.start(
                "one",
                its -> Subscription.of(Stage.QUEUE)
                        .ageBudget(ofSeconds(30))
                        .retry(Backoff.fixed(ofMinutes(2)).attempts(2))
                        .on(BellPressed.class, its.opens((message, tx) -> {
                            if (stage.begun().size() == 1) throw new IllegalStateException("the bell is broken");
                        })));

        stage.publish(new BellPressed("north", 1));
        stage.passes(ofSeconds(25));
        assertThat(instance.lateMessages()).isEmpty();
        stage.until(() -> !instance.lateMessages().isEmpty());

        assertThat(instance.lateMessages().get(Stage.QUEUE)).isBetween(ofSeconds(30), ofSeconds(41));
        stage.until(() -> stage.opened().size() == 1);
        stage.until(() -> instance.lateMessages().isEmpty());
    }

    @Test
    void a_pause_returns_claimed_messages_to_the_store() {
        var attempts = new ArrayList<String>();
        stage.start(
                "one",
                its -> Subscription.of(Stage.QUEUE)
                        .concurrency(1)
                        .retry(Backoff.fixed(ofSeconds(10)).jitter(0).attempts(2))
                        .on(BellPressed.class, its.opens((message, tx) -> {
                            attempts.add(message.data().door());
                            if (attempts.size() == 1) throw new IllegalStateException("the bell is broken");
                            if (message.data().door().equals("slow")) its.waits(ofMinutes(1));
                        })));
        stage.publish(new BellPressed("broken", 1));
        stage.until(() -> attempts.size() == 1);
        stage.publish(new BellPressed("slow", 2), new BellPressed("next", 3), new BellPressed("last", 4));
        stage.passes(ofSeconds(30)); // "broken" is claimed, and waits for the only thread

        stage.store().pauses().pause(Stage.QUEUE, "the door is painted");
        stage.until(() -> !stage.called("Returns.release").isEmpty());

        assertThat(attempts).containsExactly("broken", "slow");
        stage.store().pauses().resume(Stage.QUEUE);
        stage.until(() -> stage.opened().size() == 4);
    }
}
