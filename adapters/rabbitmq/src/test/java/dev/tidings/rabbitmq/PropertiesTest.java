package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of AMQP's properties. A message beyond them must be refused before the client counts it. */
class PropertiesTest {

    private static final int SMALLEST_FRAME = 4_096;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
    void each_short_string_holds_up_to_255_bytes(int place) {
        assertThat(misfitAt(place, "€".repeat(85))).isNull();
        assertThat(misfitAt(place, "€".repeat(85) + "x")).contains("longer than 255 bytes");
    }

    @Test
    void headers_may_fill_half_of_the_smallest_frame() {
        assertThat(misfit(Map.of("h", "x".repeat(2_041)))).isNull();
        assertThat(misfit(Map.of("h", "x".repeat(2_042)))).contains("2049 bytes");
    }

    @Test
    void many_short_headers_can_be_too_large_together() {
        var text = "€".repeat(255);

        assertThat(misfit(Map.of("a", text, "b", text))).isNull();
        assertThat(misfit(Map.of("a", text, "b", text, "c", text))).contains("must fit in one frame");
    }

    @Test
    void a_value_that_amqp_cannot_hold_is_refused() {
        assertThat(misfit(Map.of("h", BigDecimal.valueOf(Long.MAX_VALUE)))).contains("cannot be written");
        assertThat(misfit(Map.of("h", new Object()))).contains("cannot be written");
    }

    @Test
    void a_header_name_holds_up_to_255_bytes() {
        var tooLong = Map.<String, Object>of("n".repeat(256), "value");

        assertThat(misfit(Map.of("n".repeat(255), "value"))).isNull();
        assertThat(misfit(tooLong)).contains("cannot be written");
        assertThat(misfit(Map.of("outer", List.of(tooLong)))).contains("cannot be written");
    }

    /** AMQP says 0 for frames of any size. */
    @Test
    void a_broker_without_a_frame_limit_takes_all_headers() {
        var properties = MessageProperties.none().headers(Map.of("attempts", 3));

        assertThat(Properties.misfit(new OutgoingMessage("e", "k", properties, new byte[0]), 0))
                .isNull();
    }

    @Test
    void only_finite_numbers_and_times_fit() {
        var endless = new MessageProperties(null, null, null, null, null, null, null, Instant.MAX, Map.of());

        assertThat(misfit(Map.of("h", List.of(1.5, 2.5f)))).isNull();
        assertThat(misfit(Map.of("h", Double.NaN))).contains("NaN");
        assertThat(Properties.misfit(new OutgoingMessage("e", "k", endless, new byte[0]), 0))
                .contains("timestamp");
    }

    private static @Nullable String misfit(Map<String, Object> headers) {
        return Properties.misfit(
                new OutgoingMessage("e", "k", MessageProperties.none().headers(headers), new byte[0]), SMALLEST_FRAME);
    }

    private static @Nullable String misfitAt(int place, String text) {
        var all = new String[9];
        Arrays.fill(all, "short");
        all[place] = text;
        var properties =
                new MessageProperties(all[2], all[3], all[4], all[5], all[6], all[7], all[8], Instant.EPOCH, Map.of());
        return Properties.misfit(new OutgoingMessage(all[0], all[1], properties, new byte[0]), SMALLEST_FRAME);
    }
}
