package dev.tidings.simulation.engines;

import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Wait;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.IsOpen;
import dev.tidings.simulation.engines.Stage.Open;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The times of a step that waits, beside other times of its saga. All times are simulated. */
class WaitTimesTest {
    record Visit(String door) {}

    @EventType("guest.came")
    record Came(String door) {}

    private final Stage stage = new Stage();

    @Test
    void a_wait_past_the_point_of_no_return_runs_out_after_an_outage_beyond_the_deadline() {
        var saga = visit(1).deadline(ofSeconds(20))
                .step("open", Open.class, s -> new Open(s.door()), step -> step.irreversible());
        var one = start(builder -> builder.saga(waiting(
                saga, wait -> wait.timeout(ofSeconds(40), s -> proceed(s)).otherwise(s -> s))));

        stage.publish(new BellPressed("north", 1));
        stage.passes(ofSeconds(5));
        one.kill();
        stage.passes(ofMinutes(1));
        one.start();
        stage.passes(ofMinutes(1));

        assertThat(stage.opened()).hasSize(1);
    }

    @Test
    void an_early_event_stays_as_long_as_any_version_wants_it() {
        var one = start(builder -> builder.saga(
                        waiting(visit(1), wait -> wait.withoutTimeout().keepEarlyEvents(ofSeconds(10))))
                .saga(waiting(visit(2), wait -> wait.withoutTimeout().keepEarlyEvents(ofMinutes(10)))));
        one.transacts(tx -> tx.publish(new Came("north")));
        stage.passes(ofMinutes(2));

        stage.publish(new BellPressed("north", 1));
        stage.passes(ofSeconds(5));

        assertThat(stage.opened()).hasSize(1);
    }

    private static Saga<Visit> visit(int version) {
        return Saga.named("visit", version, Visit.class)
                .startedBy(BellPressed.class, BellPressed::door, bell -> new Visit(bell.door()));
    }

    private static Saga<Visit> waiting(Saga<Visit> saga, UnaryOperator<Wait<Visit>> times) {
        return saga.waitFor(
                        "guest",
                        Visit::door,
                        wait -> times.apply(wait.on(Came.class, Came::door, (s, came) -> proceed(s))))
                .completedBy(DoorOpened.class, s -> new DoorOpened(s.door(), 1));
    }

    private Stage.Instance start(Consumer<Tidings.Builder> sagas) {
        var one = stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE).answer(Open.class, (message, tx) -> new IsOpen("any")),
                sagas);
        stage.passes(ofSeconds(1));
        return one;
    }
}
