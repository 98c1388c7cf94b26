package dev.tidings.simulation.engines;

import static java.time.Duration.ofSeconds;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The retries of a queue with an order. */
class OrderedRetriesTest {

    private final Stage stage = new Stage();
    private final Switch breaker = new Switch();

    private static final class Switch extends StillBreaker {

        State state = State.CLOSED;

        Switch() {
            super(State.CLOSED);
        }

        @Override
        public State state() {
            return state;
        }
    }

    /** After a fresh message, only one retry may run at a time. So the other two wait for a worker. */
    @Test
    void a_retry_that_returns_to_the_store_for_an_open_breaker_does_not_hold_up_itself() {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .ordered()
                        .concurrency(4)
                        .retry(Backoff.fixed(Duration.ofMillis(200)).attempts(9))
                        .circuitBreaker(breaker)
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (stage.begun().size() <= 3) throw new IllegalStateException("the bell is broken");
                            if (stage.begun().size() > 4) return;
                            instance.waits(Duration.ofMillis(300));
                            breaker.state = CircuitBreaker.State.OPEN;
                            instance.waits(ofSeconds(5));
                            breaker.state = CircuitBreaker.State.CLOSED;
                        })));

        stage.publish(new BellPressed("north", 1), new BellPressed("east", 1), new BellPressed("south", 1));

        stage.until(() -> stage.opened().size() == 3);
    }
}
