package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import dev.tidings.EventType;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jackson 2 writes a time as seconds with a fraction or as an array, and so does the converter of Spring AMQP 3. */
class TimestampsTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format().upcasting(Route.UPCASTERS);
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05.123456789Z");

    @EventType(Route.TYPE)
    record Times(
            @JsonFormat(shape = Shape.NUMBER) List<Instant> instants,
            @JsonFormat(shape = Shape.NUMBER) OffsetDateTime offset,
            @JsonFormat(shape = Shape.NUMBER) LocalDate day,
            @JsonFormat(shape = Shape.NUMBER) LocalDateTime local,
            @JsonFormat(shape = Shape.NUMBER) LocalTime time,
            @JsonFormat(shape = Shape.NUMBER) Duration length) {}

    record Marked(
            @JsonFormat(shape = Shape.NUMBER) Instant at,
            @JsonFormat(shape = Shape.NUMBER) LocalDate day) {}

    record Unmarked(Instant at, LocalDate day) {}

    @ParameterizedTest
    @EnumSource
    void a_marked_time_is_written_and_read_as_jackson_2_does_it(Route route) {
        var times = new Times(
                List.of(AT, Instant.parse("2026-01-02T03:04:05Z"), Instant.EPOCH),
                OffsetDateTime.parse("2026-01-02T03:04:05Z"),
                LocalDate.of(2026, 1, 2),
                LocalDateTime.of(2026, 1, 2, 3, 4, 5, 6),
                LocalTime.of(3, 4),
                Duration.ofMillis(1_500));

        assertThat(new String(route.write(FORMAT, times), UTF_8)).contains("""
                {"instants":[1767323045.123456789,1767323045.000000000,0.0],"offset":1767323045.000000000,\
                "day":[2026,1,2],"local":[2026,1,2,3,4,5,6],"time":[3,4],"length":1.500000000}""");
        assertThat(route.carry(FORMAT, times)).isEqualTo(times);
    }

    @Test
    void a_marked_time_may_still_be_a_text() {
        assertThat(FORMAT.decodeData("{\"at\":\"" + AT + "\",\"day\":\"2026-01-02\"}", Marked.class))
                .isEqualTo(new Marked(AT, LocalDate.of(2026, 1, 2)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"at\":1767323045123,\"day\":[2026,1,2]}",
                "{\"at\":1e70,\"day\":[2026,1,2]}",
                "{\"at\":[1.5],\"day\":[2026,1,2]}",
                "{\"at\":1.5,\"day\":1.5}",
                "{\"at\":1.5,\"day\":[]}",
                "{\"at\":1.5,\"day\":[2026,13,2]}",
                "{\"at\":1.5,\"day\":[2026,1,2,3]}"
            })
    void a_number_without_a_unit_or_a_wrong_array_is_refused(String json) {
        assertThatExceptionOfType(InvalidMessageException.class)
                .isThrownBy(() -> FORMAT.decodeData(json, Marked.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"at\":1767323045.5}", "{\"day\":[2026,1,2]}"})
    void the_refusal_of_an_unmarked_time_names_the_mark(String json) {
        assertThatExceptionOfType(InvalidMessageException.class)
                .isThrownBy(() -> FORMAT.decodeData(json, Unmarked.class))
                .withMessageContaining("@JsonFormat(shape = NUMBER)");
    }
}
