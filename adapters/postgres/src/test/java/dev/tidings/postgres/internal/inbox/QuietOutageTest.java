package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker.State;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.resilience4j.BreakerSettings;
import dev.tidings.resilience4j.Resilience4jBreaker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single message has fewer attempts than its circuit breaker needs calls. All counts are the default ones. */
class QuietOutageTest {

    @RegisterExtension
    final World world = new World();

    private final Resilience4jBreaker breaker = newBreaker();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean isDown;

    @ParameterizedTest
    @CsvSource({"0, 1", "20, 1", "0, 2"})
    void one_message_waits_for_the_end_of_an_outage(int earlierSuccesses, int instances) {
        var tidings = start(breaker);
        for (int i = 1; i < instances; i++) start(newBreaker());
        for (int i = 0; i < earlierSuccesses; i++) publish(tidings, "earlier");
        await().until(() -> world.effects("earlier") == earlierSuccesses);

        isDown = true;
        publish(tidings, "lonely");
        await().until(() -> failures.get() > 14 || world.deadLetters() > 0);

        assertThat(world.deadLetters()).isZero();
        isDown = false;
        await().until(() -> world.effects("lonely") == 1);
    }

    @Test
    void a_message_that_fails_while_others_succeed_becomes_a_dead_letter() {
        var tidings = start(breaker);
        publish(tidings, "faulty");
        await().until(() -> failures.get() > 14);
        assertThat(breaker.state()).as("other callers share the breaker").isEqualTo(State.CLOSED);

        publish(tidings, "sound");

        await().until(() -> world.deadLetters() == 1);
        assertThat(world.effects("sound")).isOne();
    }

    @Test
    void a_failure_that_the_breaker_ignores_gets_no_further_attempt() {
        publish(start(breaker), "invalid");

        await().until(() -> world.deadLetters() == 1);
        assertThat(failures).hasValue(8);
    }

    private static Resilience4jBreaker newBreaker() {
        return Resilience4jBreaker.of(
                "mail", BreakerSettings.DEFAULT.open(Duration.ofMillis(50)), List.of(IllegalArgumentException.class));
    }

    private Tidings start(Resilience4jBreaker own) {
        return world.start(builder -> builder.subscribe(Subscription.of("moves.queue")
                .retry(Backoff.fixed(Duration.ofMillis(10)))
                .circuitBreaker(own)
                .on(Moved.class, (message, tx) -> {
                    send(message.data().thing());
                    world.effect(tx::connection, message.data().thing(), "any");
                })));
    }

    private void send(String thing) {
        if (!isDown && !thing.equals("faulty") && !thing.equals("invalid")) return;
        failures.incrementAndGet();
        throw thing.equals("invalid")
                ? new IllegalArgumentException("no address")
                : new IllegalStateException("no answer");
    }

    private static void publish(Tidings tidings, String thing) {
        tidings.inTransaction(tx -> tx.publish(new Moved(thing, 1)));
    }
}
