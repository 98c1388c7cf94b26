package dev.tidings.simulation.engines;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import org.junit.jupiter.api.Test;

/** Unexpected errors, such as out of memory, on an ordered queue. No message is lost, and no subject stays blocked. */
class InternalErrorsTest {

    private static final BellPressed FIRST = new BellPressed("north", 1);
    private static final BellPressed SECOND = new BellPressed("north", 2);

    private final Stage stage = new Stage();

    @Test
    void a_failure_is_stored_once_the_store_recovers() {
        stage.refuse("UnhandledMessages.store", Ports.BROKEN);
        start(true);
        stage.publish(FIRST, SECOND);
        stage.passes(ofMinutes(1));
        assertThat(stage.begun()).hasSize(1);

        stage.heal();

        stage.until(() -> stage.opened().size() == 2);
        assertThat(stage.opened()).extracting(DoorOpened::time).containsExactly(1, 2);
    }

    @Test
    void an_unacked_message_returns_with_the_next_connection() {
        stage.refuse("Broker.ack", Ports.BROKEN);
        start(false);
        stage.publish(FIRST, SECOND);
        stage.passes(ofMinutes(1));
        assertThat(stage.begun()).as("until it comes again").hasSize(1);

        stage.heal();
        stage.broker().dropConnections();

        stage.until(() -> stage.opened().size() == 2);
        assertThat(stage.opened()).extracting(DoorOpened::time).containsExactly(1, 2);
        stage.until(() -> stage.broker().unsettled(Stage.QUEUE) == 0);
    }

    @Test
    void a_dead_letter_after_internal_errors_blocks_its_subject() throws Exception {
        var breaker = new Faulty();
        breaker.faults = 5;
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .ordered()
                        .circuitBreaker(breaker)
                        .on(BellPressed.class, instance.opens((message, tx) -> {})));
        stage.publish(FIRST, SECOND);
        stage.until(() -> stage.deadLetters().size() == 1);
        stage.passes(ofMinutes(1));
        assertThat(stage.opened()).isEmpty();

        var letter = stage.deadLetters().getFirst();
        assertThat(letter.failure().reason()).isEqualTo("fault");
        assertThat(letter.message().subject()).isEqualTo("north");
        stage.store().deadLetters().replay(letter.id());

        stage.until(() -> stage.opened().size() == 2);
        assertThat(stage.opened()).extracting(DoorOpened::time).containsExactly(1, 2);
    }

    @Test
    void a_dead_letter_names_internal_errors_as_its_reason() {
        var breaker = new Faulty();
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(3))
                        .circuitBreaker(breaker)
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            breaker.faults = Integer.MAX_VALUE;
                            throw new IllegalStateException("the bell is broken");
                        })));

        stage.publish(FIRST);

        stage.until(() -> stage.deadLetters().size() == 1);
        assertThat(stage.deadLetters().getFirst().failure().reason()).isEqualTo("fault");
        assertThat(stage.deadLetters().getFirst().failure().detail()).isEqualTo("as this test wants it");
    }

    private static final class Faulty extends StillBreaker {

        private int faults;

        Faulty() {
            super(State.CLOSED);
        }

        @Override
        public boolean tryBegin() {
            if (faults-- > 0) throw new LinkageError("as this test wants it");
            return true;
        }
    }

    private void start(boolean failsOnce) {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .ordered()
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(2))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (failsOnce && stage.begun().size() == 1)
                                throw new IllegalStateException("the bell is broken");
                        })));
    }
}
