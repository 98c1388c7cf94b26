package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageTypes;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers and times as programs in other languages write them. */
class PeerValuesTest {

    @EventType("peer.counted")
    record Counted(int small, Long large, BigInteger huge, List<Short> many, Optional<Integer> maybe) {}

    @EventType("peer.timed")
    record Timed(Instant instant, OffsetDateTime offset, ZonedDateTime zoned) {}

    private static Message<?> read(String json) {
        return CloudEventsJson.format()
                .decode(
                        new IncomingMessage("q", "x", "k", MessageProperties.none(), json.getBytes(UTF_8)),
                        MessageTypes.of(Counted.class, Timed.class));
    }

    private static String counted(String number) {
        return "{\"small\":#,\"large\":#,\"huge\":#,\"many\":[#],\"maybe\":#}".replace("#", number);
    }

    @ParameterizedTest
    @CsvSource({"1200.0, 1200", "1.2e3, 1200", "12E2, 1200", "-7.000, -7", "-0.0, 0", "0e99999999, 0"})
    void a_number_without_a_fraction_is_a_whole_number(String number, int value) {
        var wanted =
                new Counted(value, (long) value, BigInteger.valueOf(value), List.of((short) value), Optional.of(value));

        assertThat(read("{\"id\":\"1\",\"type\":\"peer.counted\",\"data\":" + counted(number) + "}")
                        .data())
                .isEqualTo(wanted);
        assertThat(read("{\"id\":\"1\",\"data\":" + counted(number) + ",\"type\":\"peer.counted\"}")
                        .data())
                .isEqualTo(wanted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"1200.5", "1200.00000000000000001", "1e-9", "3e9", "1e999999999", "1e-999999999", "\"1200.0\""})
    void a_fraction_or_a_number_out_of_range_is_refused(String number) {
        for (var members : List.of("\"type\":\"peer.counted\",\"data\":#", "\"data\":#,\"type\":\"peer.counted\""))
            assertThatThrownBy(() -> read("{\"id\":\"1\"," + members.replace("#", counted(number)) + "}"))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContaining("$.data.small");
    }

    @ParameterizedTest
    @ValueSource(strings = {"13:00:00+0100", "13:00:00.000+0100", "13:00:00+01", "06:30:00-0530", "12:00:00+0000"})
    void an_offset_needs_no_colon(String time) {
        var message = read("""
            {"specversion":"1.0","id":"1","source":"/peer","type":"peer.timed","time":"#",
             "data":{"instant":"#","offset":"#","zoned":"#"}}""".replace("#", "2026-03-01T" + time));

        var data = (Timed) message.data();
        assertThat(List.of(
                        message.time(),
                        data.instant(),
                        data.offset().toInstant(),
                        data.zoned().toInstant()))
                .containsOnly(Instant.parse("2026-03-01T12:00:00Z"));
    }
}
