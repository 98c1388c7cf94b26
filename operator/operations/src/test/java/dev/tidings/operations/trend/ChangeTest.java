package dev.tidings.operations.trend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        # failed, parked, oldest seconds, reported and partial minutes: before, now
        0 0 0 60 0,     0 1 0 60 0,      WORSE
        0 0 0 60 0,     4 0 59 60 0,     STEADY
        0 0 0 60 0,     5 0 0 10 0,      WORSE
        0 0 0 60 0,     0 0 60 60 0,     WORSE
        100 20 0 60 0,  140 25 0 60 0,   STEADY
        100 20 0 60 0,  0 30 0 60 0,     WORSE
        100 20 0 60 0,  0 0 0 60 0,      BETTER
        100 20 0 60 0,  0 0 0 10 0,      UNKNOWN
        100 20 0 60 0,  0 0 0 60 60,     UNKNOWN
        0 0 0 5 0,      100 20 0 60 0,   UNKNOWN
        """)
    void only_a_clear_difference_between_known_figures_is_a_change(
            String before, String now, Change.Direction expected) {
        assertThat(new Change("", Period.HOUR, counts(now), counts(before), true).direction())
                .isEqualTo(expected);
    }

    private static Counts counts(String text) {
        var figures = Stream.of(text.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
        return new Counts(0, figures[0], figures[1], Duration.ofSeconds(figures[2]), figures[3], figures[4]);
    }
}
