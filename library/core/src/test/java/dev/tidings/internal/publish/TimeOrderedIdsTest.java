package dev.tidings.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimeOrderedIdsTest {

    private static final Instant NOW = Instant.parse("2026-02-03T04:05:06.789Z");

    private final TimeOrderedIds ids =
            new TimeOrderedIds(Clock.fixed(NOW, ZoneOffset.UTC), RandomGenerator.of("L64X128MixRandom"));

    @Test
    void an_id_begins_with_its_time() {
        var id = ids.next();

        assertThat(id.version()).isEqualTo(7);
        assertThat(id.variant()).isEqualTo(2);
        assertThat(id.getMostSignificantBits() >>> 16).isEqualTo(NOW.toEpochMilli());
    }

    @Test
    void each_microsecond_reads_back_from_its_id() {
        for (int micros = 0; micros < 2_000; micros++) {
            var time = NOW.plusNanos(micros * 1_000L);

            assertThat(TimeOrderedIds.timeOf(ids.next(time).toString())).isEqualTo(time);
        }
    }

    @Test
    void the_time_of_an_id_never_changes() {
        assertThat(TimeOrderedIds.timeOf("00000000-03e9-7800-8000-000000000000"))
                .isEqualTo("1970-01-01T00:00:01.001500Z");
        assertThat(Stream.of(
                        "x",
                        "7".repeat(36),
                        "00000000-03e9-4800-8000-000000000000",
                        "ffffffff-ffff-7fff-8000-000000000000"))
                .allMatch(id -> TimeOrderedIds.timeOf(id) == null);
    }

    @Test
    void ids_rise_even_if_the_clock_stands_still() {
        var many = Stream.generate(ids::next).limit(20_000).toList();

        assertThat(many).isSorted().doesNotHaveDuplicates();
    }
}
