package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A circuit breaker hears only of a handler's own results. */
class BreakerSignalsTest {

    private static final BellPressed BELL = new BellPressed("north", 1);

    private final Stage stage = new Stage();
    private final List<String> told = new ArrayList<>();

    /** A lost connection, and a conflict between transactions. */
    @ParameterizedTest
    @ValueSource(strings = {"08006", "40001"})
    void a_breaker_ignores_problems_with_our_database(String state) {
        handledBy((message, tx) -> {
            if (stage.begun().size() <= 4) throw new SQLException("as this test wants it", state);
        });
        stage.publish(BELL);

        stage.until(() -> stage.opened().size() == 1);

        assertThat(told).doesNotContain("failed after PT0.02S").contains("not begun", "succeeded after PT0.02S");
    }

    @Test
    void a_breaker_hears_of_handler_results() {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(9))
                        .circuitBreaker(new Noting(told))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            instance.waits(ofMillis(30));
                            if (stage.begun().size() == 1) throw new IllegalStateException("the bell is broken");
                            if (stage.begun().size() == 2) throw new SQLException("two wait for each other", "40001");
                        })));
        stage.publish(BELL);

        stage.until(() -> stage.opened().size() == 1);

        assertThat(told)
                .containsExactly(
                        "begun", "failed after PT0.03S", "begun", "not begun", "begun", "succeeded after PT0.03S");
    }

    private static final class Noting extends StillBreaker {

        private final List<String> told;

        Noting(List<String> told) {
            super(State.CLOSED);
            this.told = told;
        }

        @Override
        public boolean tryBegin() {
            return told.add("begun");
        }

        @Override
        public void succeeded(Duration took) {
            told.add("succeeded after " + took);
        }

        @Override
        public void failed(Duration took, Throwable failure) {
            told.add("failed after " + took);
        }

        @Override
        public void notBegun() {
            told.add("not begun");
        }
    }

    /** Starts an instance whose handler takes 20 ms. */
    private void handledBy(MessageHandler<BellPressed> work) {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(9))
                        .circuitBreaker(new Noting(told))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            instance.waits(ofMillis(20));
                            work.on(message, tx);
                        })));
    }
}
