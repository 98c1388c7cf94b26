package dev.tidings.internal.healing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.cursor.CursorRecords.Progress;
import dev.tidings.internal.cursor.CursorRecords.Report;
import dev.tidings.internal.cursor.CursorRecords.Snapshot;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RoundsTest {

    private static final Progress READING = new Progress("q", true, true, List.of(), null);

    private final Rounds rounds = new Rounds();

    private @Nullable Instant round(int now, int watermark, int otherAt, Progress other) {
        var reports =
                List.of(new Report("own", at(now), List.of(READING)), new Report("other", at(otherAt), List.of(other)));
        return rounds.confirm(at(watermark), new Snapshot(at(now), "", List.of(), reports), "q", "own");
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    @Test
    void a_watermark_rises_only_when_the_other_instances_have_reported_again() {
        assertThat(round(100, 20, 95, READING)).isNull();
        assertThat(round(110, 105, 105, READING)).isEqualTo(at(20));
        assertThat(round(112, 105, 105, READING)).isEqualTo(at(20));
        assertThat(round(120, 115, 115, READING)).isEqualTo(at(105));
    }

    @Test
    void an_instance_does_not_wait_for_one_that_has_ended_or_is_silent() {
        assertThat(round(100, 100, 99, Progress.ended("q"))).isEqualTo(at(100));
        assertThat(round(110, 110, 60, READING)).isEqualTo(at(110));
    }
}
