package dev.tidings.internal.consumer.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.Environment;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Uses a simulated clock, which advances during each wait. */
class RateGateTest {

    private final AtomicLong now = new AtomicLong();
    private final Environment environment = (Environment) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Environment.class}, (self, method, arguments) -> {
                if (method.getName().equals("await")) return now.addAndGet(((Duration) arguments[1]).toNanos()) < 0;
                return now.get();
            });

    private RateGate gate(int perSecond) {
        return new RateGate(perSecond, new Stopping(environment), environment);
    }

    private Duration passed() {
        return Duration.ofNanos(now.get());
    }

    @Test
    void messages_pass_at_equal_distances() {
        var gate = gate(10);

        for (int i = 0; i < 5; i++) assertThat(gate.pass(1)).isTrue();

        assertThat(passed()).isEqualTo(Duration.ofMillis(400));
    }

    @Test
    void a_batch_takes_the_time_of_all_its_messages() {
        var gate = gate(10);

        gate.pass(20);
        gate.pass(1);

        assertThat(passed()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void a_long_pause_allows_no_burst() {
        var gate = gate(10);
        gate.pass(1);
        now.addAndGet(Duration.ofMinutes(1).toNanos());

        for (int i = 0; i < 3; i++) gate.pass(1);

        assertThat(passed()).isEqualTo(Duration.ofMinutes(1).plusMillis(200));
    }

    @Test
    void no_message_waits_without_a_limit() {
        var gate = gate(0);

        for (int i = 0; i < 1_000; i++) gate.pass(1);

        assertThat(passed()).isZero();
    }
}
