package dev.tidings.internal.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.RetryAfter;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {

    private static final RandomGenerator ANY = () -> 0;
    private static final Duration USUAL = Duration.ofSeconds(1);
    private static final Duration FOR_IO = Duration.ofSeconds(2);

    /** Retries I/O failures later than others, and a missing file never. */
    private final RetryPolicy policy = RetryPolicy.DEFAULT
            .on(FileNotFoundException.class, Backoff.none())
            .on(IOException.class, Backoff.fixed(FOR_IO))
            .usual(Backoff.fixed(USUAL).attempts(3));

    @Test
    void the_rule_of_the_nearest_class_applies() {
        assertThat(after(new SocketTimeoutException(), 1)).contains(FOR_IO);
        assertThat(after(new FileNotFoundException(), 1)).isEmpty();
        assertThat(after(new IllegalStateException(), 1)).contains(USUAL);
        var otherWayRound = RetryPolicy.DEFAULT
                .on(IOException.class, Backoff.fixed(FOR_IO))
                .on(FileNotFoundException.class, Backoff.none());
        assertThat(otherWayRound.after(new FileNotFoundException(), 1, ANY)).isEmpty();
    }

    @Test
    void a_cause_counts_if_its_exception_has_no_rule() {
        var wrapped = new IllegalStateException(new RuntimeException(new FileNotFoundException()));

        assertThat(after(wrapped, 1)).isEmpty();
        assertThat(after(new IOException(new FileNotFoundException()), 1))
                .as("its own rule comes first")
                .contains(FOR_IO);
    }

    @Test
    void each_rule_has_attempts_of_its_own() {
        assertThat(after(new IOException(), 7)).contains(FOR_IO);
        assertThat(after(new IOException(), 8)).isEmpty();
        assertThat(after(new IllegalStateException(), 3)).isEmpty();
    }

    @Test
    void retry_after_sets_the_delay_but_not_the_attempts() {
        var later = new RetryAfter(Duration.ofHours(2));

        assertThat(after(later, 2)).contains(Duration.ofHours(2));
        assertThat(after(later, 3)).isEmpty();
        assertThat(after(new RetryAfter(Duration.ofHours(2), new FileNotFoundException()), 1))
                .isEmpty();
    }

    @Test
    void an_uncounted_attempt_can_only_lengthen_the_usual_delay() {
        assertThat(policy.afterUncounted(new RetryAfter(Duration.ofHours(2)))).contains(Duration.ofHours(2));
        assertThat(policy.afterUncounted(new RetryAfter(Duration.ZERO))).contains(USUAL);
        assertThat(policy.afterUncounted(new IllegalStateException())).contains(USUAL);
        assertThat(policy.afterUncounted(new RetryAfter(Duration.ofHours(2), new FileNotFoundException())))
                .isEmpty();
    }

    @Test
    void a_second_rule_for_a_class_replaces_the_first() {
        var patient = Duration.ofHours(1);

        var again = policy.on(IOException.class, Backoff.fixed(patient));

        assertThat(again.after(new IOException(), 1, ANY)).contains(patient);
        assertThat(again.rules()).hasSize(2);
    }

    @Test
    void a_message_may_kill_ten_processes_at_most() {
        assertThat(policy.mostDeaths()).isEqualTo(3);
        assertThat(policy.usual(Backoff.fixed(USUAL).attempts(11)).mostDeaths()).isEqualTo(10);
    }

    @Test
    void only_the_first_twenty_causes_count() {
        assertThat(after(wrapped(new FileNotFoundException(), 19), 1)).isEmpty();
        assertThat(after(wrapped(new FileNotFoundException(), 20), 1)).contains(USUAL);
    }

    private static Throwable wrapped(Throwable cause, int times) {
        var outermost = cause;
        for (int i = 0; i < times; i++) outermost = new IllegalStateException(outermost);
        return outermost;
    }

    private Optional<Duration> after(Throwable failure, int attempts) {
        return policy.after(failure, attempts, ANY);
    }
}
