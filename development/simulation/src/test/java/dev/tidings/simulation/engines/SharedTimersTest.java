package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Subscription;
import dev.tidings.saga.Saga;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.IsOpen;
import dev.tidings.simulation.engines.Stage.Open;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The saga timers of several instances. All times are simulated. */
class SharedTimersTest {
    private static final Duration TIMEOUT = ofSeconds(25);
    private static final int SAGAS = 20;

    record Visit(String door) {}

    private final Stage stage = new Stage();

    @BeforeEach
    void beginSagasThatGetNoReply() {
        var saga = Saga.named("visit", 1, Visit.class)
                .startedBy(BellPressed.class, BellPressed::door, bell -> new Visit(bell.door()))
                .step(
                        "open",
                        Open.class,
                        s -> new Open(s.door()),
                        step -> step.timeout(TIMEOUT).readOnly());
        stage.store().pauses().pause(Stage.QUEUE, "nobody answers");
        for (int i = 0; i < 8; i++)
            stage.start(
                    "i" + i,
                    instance -> Subscription.of(Stage.QUEUE).answer(Open.class, (message, tx) -> new IsOpen("any")),
                    builder -> builder.saga(saga));
        stage.passes(ofMillis(3_300));
        for (int door = 0; door < SAGAS; door++) {
            stage.publish(new BellPressed("door" + door, 0));
            stage.passes(ofMillis(500));
        }
        stage.passes(ofSeconds(3));
    }

    @Test
    void a_saga_that_another_instance_has_looked_at_gets_no_transaction_of_its_own() {
        assertThat(stage.called("SagaStore.changeTimers")).isNotEmpty();
        assertThat(stage.called("SagaStore.lockIfFree")).isEmpty();
    }

    @Test
    void idle_instances_meet_a_timeout_on_time() {
        stage.until(() -> !stage.called("SagaStore.lockIfFree").isEmpty());

        assertThat(stage.now().minus(stage.called("SagaStore.changeTimers").getFirst()))
                .isBetween(TIMEOUT, TIMEOUT.plusMillis(10));
    }
}
