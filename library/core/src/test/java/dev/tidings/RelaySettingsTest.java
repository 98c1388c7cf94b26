package dev.tidings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RelaySettingsTest {

    private static final Duration LEASE = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofNanos(1);

    @Test
    void settings_below_their_minimum_are_refused_by_name() {
        assertThat(RelaySettings.DEFAULT
                        .lease(LEASE)
                        .batch(1)
                        .batchBytes(1)
                        .poll(POLL, POLL)
                        .batch())
                .isEqualTo(1);
        assertRefused("lease", LEASE.minusMillis(1), 1, 1, POLL, POLL);
        assertRefused("batch must", LEASE, 0, 1, POLL, POLL);
        assertRefused("batchBytes", LEASE, 1, 0, POLL, POLL);
        assertRefused("busyPoll must", LEASE, 1, 1, Duration.ZERO, POLL);
        assertRefused("is below busyPoll", LEASE, 1, 1, POLL, Duration.ZERO);
    }

    private static void assertRefused(
            String name, Duration lease, int batch, long batchBytes, Duration busyPoll, Duration idlePoll) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RelaySettings.DEFAULT
                        .lease(lease)
                        .batch(batch)
                        .batchBytes(batchBytes)
                        .poll(busyPoll, idlePoll))
                .withMessageContaining(name);
    }
}
