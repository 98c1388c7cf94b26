package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RetryTest {

    private static final long NOW = Duration.ofDays(1).toNanos();

    private final Retry retry = new Retry(Duration.ofSeconds(1));

    @Test
    void pauses_double_up_to_the_longest_one() {
        for (int failures = 0; failures < 100; failures++) {
            var longest = Duration.ofMillis(failures < 4 ? 100L << failures : 1_000);

            retry.failed(NOW);

            assertThat(Duration.ofNanos(retry.waitAt(NOW))).isBetween(longest.dividedBy(2), longest);
            assertThat(retry.waitAt(NOW + longest.toNanos())).isZero();
        }
    }

    @Test
    void a_reset_makes_the_next_attempt_due() {
        retry.failed(NOW);

        retry.reset();

        assertThat(retry.waitAt(NOW)).isZero();
    }
}
