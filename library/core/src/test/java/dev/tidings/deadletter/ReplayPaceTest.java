package dev.tidings.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ReplayPaceTest {

    @Test
    void a_pace_out_of_bounds_is_refused_by_name() {
        assertThat(ReplayPace.DEFAULT.perSecond(1).stopAbove(0).perSecond()).isEqualTo(1);
        assertThat(ReplayPace.DEFAULT.stopAbove(1).stopAbove()).isEqualTo(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ReplayPace.DEFAULT.perSecond(0))
                .withMessageContaining("perSecond");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ReplayPace.DEFAULT.stopAbove(-0.1))
                .withMessageContaining("stopAbove");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ReplayPace.DEFAULT.stopAbove(1.1))
                .withMessageContaining("stopAbove");
    }
}
