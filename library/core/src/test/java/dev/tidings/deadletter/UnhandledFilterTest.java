package dev.tidings.deadletter;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UnhandledFilterTest {

    @Test
    void an_age_below_zero_is_refused() {
        var belowZero = Duration.ofSeconds(-1);

        assertThatThrownBy(() -> ALL.olderThan(belowZero))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("olderThan must not be negative: PT-1S");
        assertThatThrownBy(() -> ALL.youngerThan(belowZero)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void filters_with_equal_conditions_are_equal() {
        var filter = ALL.queue("q").olderThan(Duration.ZERO);

        assertThat(filter)
                .isEqualTo(ALL.olderThan(Duration.ZERO).queue("q"))
                .hasSameHashCodeAs(ALL.olderThan(Duration.ZERO).queue("q"));
        assertThat(filter).isNotEqualTo(ALL.queue("q")).isNotEqualTo(filter.exception("e"));
    }
}
