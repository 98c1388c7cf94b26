package dev.tidings.internal.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class FailurePausesTest {

    private final FailurePauses setbacks = new FailurePauses(Duration.ofSeconds(2), Duration.ofSeconds(7));

    @Test
    void pauses_double_and_a_success_resets_them() {
        var seconds = new ArrayList<Long>();
        for (int failure = 1; failure <= 4; failure++)
            seconds.add(setbacks.pause().toSeconds());

        setbacks.over();

        assertThat(seconds).containsExactly(2L, 4L, 7L, 7L);
        assertThat(setbacks.pause()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void the_log_gets_the_stack_of_each_failure_once() {
        for (int time = 1; time <= 2; time++) {
            var failure = new IllegalStateException("number " + time);
            assertThat(setbacks.unknownStack(failure) != null).isEqualTo(time == 1);
        }

        var other = new IllegalStateException("thrown elsewhere");
        assertThat(setbacks.unknownStack(other)).hasToString(other.toString());
    }
}
