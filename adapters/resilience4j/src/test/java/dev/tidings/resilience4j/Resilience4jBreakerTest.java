package dev.tidings.resilience4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.CircuitBreaker.State;
import dev.tidings.CircuitOpenException;
import dev.tidings.UnavailableException;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class Resilience4jBreakerTest {

    private static final Duration QUICK = Duration.ofMillis(1);
    private static final BreakerSettings SETTINGS = BreakerSettings.DEFAULT
            .window(10, 4)
            .slow(Duration.ofSeconds(2), 50)
            .open(Duration.ofHours(1))
            .probes(1);

    private final Resilience4jBreaker breaker = Resilience4jBreaker.of("mail", SETTINGS);

    @Test
    void it_opens_at_the_failure_rate() {
        succeed(2);
        fail(1);
        assertThat(breaker.state()).isEqualTo(State.CLOSED);

        fail(1);

        assertThat(breaker.state()).isEqualTo(State.OPEN);
        assertThat(breaker.tryBegin()).isFalse();
    }

    @Test
    void it_stays_closed_below_the_failure_rate() {
        var patient = Resilience4jBreaker.of("mail", SETTINGS.failureRate(90));

        for (int i = 0; i < 8; i++) {
            fail(patient, 1);
            if (i % 4 != 0) continue;
            assertThat(patient.tryBegin()).isTrue();
            patient.succeeded(QUICK);
        }

        assertThat(patient.state()).as("8 of 10").isEqualTo(State.CLOSED);
    }

    @Test
    void it_opens_at_the_rate_of_slow_calls() {
        succeed(2);
        for (int i = 0; i < 2; i++) {
            assertThat(breaker.tryBegin()).isTrue();
            breaker.succeeded(Duration.ofSeconds(3));
        }

        assertThat(breaker.state()).isEqualTo(State.OPEN);
    }

    @Test
    void a_few_calls_do_not_open_it() {
        fail(3);

        assertThat(breaker.state()).isEqualTo(State.CLOSED);
    }

    @Test
    void an_outage_of_our_own_database_does_not_count() {
        for (int i = 0; i < 20; i++) {
            assertThat(breaker.tryBegin()).isTrue();
            breaker.failed(QUICK, new UnavailableException("our own database"));
        }

        assertThat(breaker.state()).isEqualTo(State.CLOSED);
    }

    @Test
    void a_successful_probe_closes_it() {
        var hasty = Resilience4jBreaker.of("mail", SETTINGS.open(Duration.ofMillis(50)));
        var states = watch(hasty);
        fail(hasty, 4);

        await().until(() -> hasty.state() == State.HALF_OPEN);
        assertThat(hasty.tryBegin()).isTrue();
        assertThat(hasty.tryBegin()).as("a second probe").isFalse();
        hasty.succeeded(QUICK);

        assertThat(hasty.state()).isEqualTo(State.CLOSED);
        assertThat(states).containsExactly(State.OPEN, State.HALF_OPEN, State.CLOSED);
    }

    @Test
    void a_failed_probe_opens_it_again() {
        var hasty = Resilience4jBreaker.of("mail", SETTINGS.open(Duration.ofMillis(50)));
        var states = watch(hasty);
        fail(hasty, 4);
        await().until(() -> hasty.state() == State.HALF_OPEN);

        fail(hasty, 1);

        assertThat(states).startsWith(State.OPEN, State.HALF_OPEN, State.OPEN);
    }

    @Test
    void an_unused_probe_goes_to_another_call() {
        var hasty = Resilience4jBreaker.of("mail", SETTINGS.open(Duration.ofMillis(50)));
        fail(hasty, 4);
        await().until(() -> hasty.state() == State.HALF_OPEN);
        assertThat(hasty.tryBegin()).isTrue();

        hasty.notBegun();

        assertThat(hasty.tryBegin()).isTrue();
    }

    @Test
    void its_timer_thread_is_a_daemon() {
        var hasty = Resilience4jBreaker.of("mail", SETTINGS.open(Duration.ofMillis(50)));
        fail(hasty, 4);
        await().until(() -> hasty.state() == State.HALF_OPEN);

        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("CircuitBreaker"))
                .allMatch(Thread::isDaemon);
    }

    @Test
    void a_call_is_refused_while_it_is_open() throws Exception {
        var calls = new AtomicInteger();
        assertThat(breaker.<Integer>call(calls::incrementAndGet)).isEqualTo(1);
        for (int i = 0; i < 3; i++)
            assertThatThrownBy(() -> breaker.call(() -> {
                        throw new IOException("refused");
                    }))
                    .isInstanceOf(IOException.class);

        assertThatThrownBy(() -> breaker.call(calls::incrementAndGet))
                .isInstanceOf(CircuitOpenException.class)
                .hasMessageContaining("mail");
        assertThat(calls).hasValue(1);
    }

    @Test
    void invalid_settings_are_refused_by_name() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SETTINGS.failureRate(0))
                .withMessageContaining("failureRate");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SETTINGS.window(5, 6))
                .withMessageContaining("leastCalls");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SETTINGS.open(Duration.ZERO))
                .withMessageContaining("open");
    }

    private void succeed(int calls) {
        for (int i = 0; i < calls; i++) {
            assertThat(breaker.tryBegin()).isTrue();
            breaker.succeeded(QUICK);
        }
    }

    @Test
    void a_removed_listener_is_not_called() {
        var told = new ArrayList<State>();
        var end = breaker.onChange(() -> told.add(breaker.state()));
        var others = watch(breaker);

        end.run();
        fail(4);

        assertThat(others).containsExactly(State.OPEN);
        assertThat(told).isEmpty();
    }

    @Test
    void an_open_breaker_becomes_half_open_without_a_timer() {
        var withoutTimer = io.github.resilience4j.circuitbreaker.CircuitBreaker.of(
                "mail",
                CircuitBreakerConfig.custom()
                        .waitDurationInOpenState(Duration.ofMillis(20))
                        .permittedNumberOfCallsInHalfOpenState(1)
                        .build());
        var wrapped = Resilience4jBreaker.of(withoutTimer);

        withoutTimer.transitionToOpenState();

        await().until(() -> wrapped.state() == State.HALF_OPEN);
        assertThat(wrapped.tryBegin()).as("the only probe is still free").isTrue();
    }

    private void fail(int calls) {
        fail(breaker, calls);
    }

    private static void fail(Resilience4jBreaker breaker, int calls) {
        for (int i = 0; i < calls; i++) {
            assertThat(breaker.tryBegin()).isTrue();
            breaker.failed(QUICK, new IOException("refused"));
        }
    }

    private static List<State> watch(Resilience4jBreaker breaker) {
        var states = Collections.synchronizedList(new ArrayList<State>());
        breaker.onChange(() -> states.add(breaker.state()));
        return states;
    }
}
