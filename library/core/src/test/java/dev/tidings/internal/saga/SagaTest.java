package dev.tidings.internal.saga;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SagaTest {

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT-1S", "P36501D"})
    void a_deadline_out_of_bounds_is_refused(Duration deadline) {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> Trip.oneAfterTheOther(1).deadline(deadline))
                .withMessageContaining("deadline")
                .withMessageContaining("36500 days");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT-1S", "P36501D"})
    void a_timeout_out_of_bounds_is_refused(Duration timeout) {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> new StepDefinition.Patience(timeout, Backoff.none()))
                .withMessageContaining("timeout")
                .withMessageContaining("36500 days");
    }
}
