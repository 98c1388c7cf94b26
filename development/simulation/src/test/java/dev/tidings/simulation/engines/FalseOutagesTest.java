package dev.tidings.simulation.engines;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker;
import dev.tidings.MessageHandler;
import dev.tidings.NotPublishedException;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure that looks like an outage counts if it repeats while the database answers. A real outage never counts. */
class FalseOutagesTest {

    private static final BellPressed NORTH = new BellPressed("north", 1);

    private final Stage stage = new Stage();

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new UnavailableException("the carrier does not answer"), 5),
                Arguments.of(new StoreException("refused", new SQLException("no")), 5),
                Arguments.of(new SQLTransientConnectionException("another database is down"), 5),
                Arguments.of(new SQLException("out of shared memory", "53200"), 5),
                Arguments.of(new SQLException("two wait for each other", "40P01"), 15),
                Arguments.of(new SQLException("no space left on device", "53100"), 360),
                Arguments.of(new NotPublishedException("the broker refused it"), 360));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void a_failure_that_repeats_uses_up_the_attempts(Exception failure, int callsForEachAttempt) {
        handledBy(Backoff.fixed(ofSeconds(1)).attempts(2), (message, tx) -> {
            throw failure;
        });

        stage.publish(NORTH);
        stage.until(() -> stage.deadLetters().size() == 1);

        assertThat(stage.begun()).hasSize(2 * callsForEachAttempt);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DataSource.getConnection", "Inbox.look", "Inbox.add", "Connection.commit"})
    void a_long_outage_uses_no_attempt(String port) {
        handledBy(Backoff.none(), (message, tx) -> {});
        stage.silence(port);

        stage.publish(NORTH);
        stage.passes(ofMinutes(10));
        stage.heal();

        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void a_database_that_fails_again_and_again_uses_no_attempt() {
        handledBy(Backoff.none(), (message, tx) -> {
            if (stage.begun().size() > 20) return;
            if (stage.begun().size() % 4 == 0) {
                stage.silence("DataSource.getConnection");
                stage.simulation().after(ofMinutes(1), stage::heal);
            }
            throw new SQLException("the connection was cut", "08006");
        });

        stage.publish(NORTH);

        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void a_circuit_breaker_hears_of_a_failure_that_counts() {
        var heard = new ArrayList<Throwable>();
        var breaker = new StillBreaker(CircuitBreaker.State.CLOSED) {
            @Override
            public void failed(Duration took, Throwable failure) {
                heard.add(failure);
            }
        };
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.none())
                        .circuitBreaker(breaker)
                        .on(BellPressed.class, (message, tx) -> {
                            throw new SQLTransientConnectionException("another database is down");
                        }));

        stage.publish(NORTH);
        stage.until(() -> stage.deadLetters().size() == 1);

        assertThat(heard).hasSize(1);
    }

    @Test
    void without_a_store_a_message_waits_at_its_handler_for_all_attempts() {
        var calls = new AtomicInteger();
        var process = new SimulatedProcess(stage.simulation(), "storeless", Duration.ZERO);
        var tidings = Tidings.builder()
                .source("urn:simulation:storeless")
                .broker(stage.broker().connect())
                .format(stage.format())
                .environment(process)
                .subscribe(Subscription.of(Stage.QUEUE).on(BellPressed.class, (message, tx) -> {
                    calls.incrementAndGet();
                    throw new UnavailableException("the carrier does not answer");
                }))
                .build();
        process.start("main", () -> {
            tidings.start();
            tidings.publisher().publish(NORTH);
        });

        stage.passes(ofMinutes(5));
        assertThat(stage.broker().waiting(Stage.QUEUE + ".dlq")).isZero();
        stage.until(() -> stage.broker().waiting(Stage.QUEUE + ".dlq") == 1);

        assertThat(calls).hasValue(8 * 5);
    }

    private void handledBy(Backoff backoff, MessageHandler<BellPressed> work) {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE).retry(backoff).on(BellPressed.class, instance.opens(work)));
    }
}
