package dev.tidings.internal.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.deadletter.ReplayPace;
import org.junit.jupiter.api.Test;

class RecordedDeadLettersTest {

    @Test
    void one_step_replays_one_to_500_messages() {
        assertThat(RecordedDeadLetters.step(ReplayPace.DEFAULT.perSecond(1))).isEqualTo(1);
        assertThat(RecordedDeadLetters.step(ReplayPace.DEFAULT.perSecond(200))).isEqualTo(20);
        assertThat(RecordedDeadLetters.step(ReplayPace.DEFAULT.perSecond(9_999)))
                .isEqualTo(500);
    }

    @Test
    void a_replay_stops_only_above_its_share() {
        var half = ReplayPace.DEFAULT.stopAbove(0.5);

        assertThat(RecordedDeadLetters.isTooMuch(5, 10, half)).isFalse();
        assertThat(RecordedDeadLetters.isTooMuch(6, 10, half)).isTrue();
        assertThat(RecordedDeadLetters.isTooMuch(0, 0, half)).isFalse();
    }
}
