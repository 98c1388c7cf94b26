package dev.tidings.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneTest {

    /** Instances of different versions share an outbox, so all of them must use the same lane for a subject. */
    @Test
    void a_subject_keeps_its_lane_in_every_version() {
        assertThat(Lane.of("account-1", "any")).isEqualTo(59);
        assertThat(Lane.of("Ada Lovelace, 10 December 1815", "any")).isEqualTo(13);
    }

    @Test
    void the_id_decides_without_a_subject() {
        assertThat(Lane.of(null, "account-1")).isEqualTo(Lane.of("account-1", "another"));
    }

    @Test
    void consecutive_numbers_are_spread_over_the_lanes() {
        assertThat(IntStream.range(0, 1_000)
                        .map(number -> Lane.of(String.valueOf(number), ""))
                        .distinct())
                .hasSizeGreaterThan(60)
                .allMatch(lane -> lane >= 0 && lane < Lane.COUNT);
    }
}
