package dev.tidings.torture.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PaceTest {

    @Test
    void a_wave_begins_with_most_of_its_tasks_and_keeps_the_rate() {
        var due = IntStream.of(1, 160, 180, 200, 360, 400)
                .mapToObj(
                        number -> Duration.ofNanos(Pace.dueInWaves(number, 10)).toSeconds());

        assertThat(due).containsExactly(0L, 0L, 10L, 20L, 20L, 40L);
    }
}
