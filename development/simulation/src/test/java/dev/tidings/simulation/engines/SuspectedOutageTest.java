package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.simulation.engines.Stage.BellPressed;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A faulty message behind a closed circuit breaker looks like an outage, but not for ever. Times are simulated. */
class SuspectedOutageTest {

    private final Stage stage = new Stage();

    @Test
    void on_a_quiet_queue_it_becomes_a_dead_letter_after_an_hour() {
        start();
        stage.publish(new BellPressed("broken", 0));

        stage.passes(ofMinutes(55));
        assertThat(stage.deadLetters()).isEmpty();

        stage.passes(ofMinutes(10));
        assertThat(stage.deadLetters()).hasSize(1);
    }

    @Test
    void beside_sound_messages_more_of_them_than_an_instance_remembers_become_dead_letters() {
        start();
        for (int time = 0; time < 1_500; time++) stage.publish(new BellPressed("broken", time));

        for (int time = 0; time < 20; time++) {
            stage.publish(new BellPressed("door", time));
            stage.passes(ofMillis(500));
        }

        assertThat(stage.store().deadLetters().count(UnhandledFilter.ALL)).isEqualTo(1_500);
    }

    private void start() {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(2))
                        .circuitBreaker(new AlwaysClosed())
                        .on(BellPressed.class, (message, tx) -> {
                            if (message.data().door().equals("broken")) throw new IllegalStateException("broken");
                        }));
    }

    private final class AlwaysClosed extends StillBreaker {
        private Duration succeededAt = Duration.ofDays(-1);

        AlwaysClosed() {
            super(State.CLOSED);
        }

        @Override
        public boolean suspectsOutage(Throwable failure, Duration sinceLastFailure) {
            return stage.now().minus(succeededAt).compareTo(sinceLastFailure) >= 0;
        }

        @Override
        public void succeeded(Duration took) {
            succeededAt = stage.now();
        }
    }
}
