package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeaderValuesTest {
    private static final List<Object> VALUES = List.of(
            "",
            "zoë \uFFFD",
            true,
            (byte) 1,
            (short) 2,
            3,
            4L,
            0.5f,
            0.1,
            new BigDecimal("9.90"),
            Instant.ofEpochSecond(1, 2),
            List.of(),
            Map.of("a", List.of(1, "b")));

    @Test
    void each_kind_of_value_reads_back_equal() {
        for (var value : VALUES)
            assertThat(HeaderValues.read(HeaderValues.write(value))).isEqualTo(value);
        assertThat(HeaderValues.read(HeaderValues.write(new byte[] {'a'}))).isEqualTo(new byte[] {'a'});
    }

    @Test
    void other_programs_can_read_a_text() {
        assertThat(HeaderValues.write("zoë")).isEqualTo("zoë".getBytes(UTF_8));
    }

    @Test
    void damaged_bytes_never_fail_the_reader() {
        var whole = HeaderValues.write(VALUES);
        for (int at = 1; at < whole.length; at++) {
            var cut = Arrays.copyOf(whole, at);
            assertThat(HeaderValues.read(cut)).isEqualTo(cut);
            for (byte other : new byte[] {0, -1, 127}) {
                var changed = whole.clone();
                changed[at] = other;
                assertThat(HeaderValues.read(changed)).isNotNull();
            }
        }
    }

    @Test
    void a_value_that_would_not_read_back_is_refused() {
        var endless = new ArrayList<Object>();
        endless.add(List.of(endless));
        for (var value : List.of(new Object(), Arrays.asList("a", null), endless))
            assertThatIllegalArgumentException().isThrownBy(() -> HeaderValues.write(value));
    }
}
