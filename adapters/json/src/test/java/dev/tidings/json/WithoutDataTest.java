package dev.tidings.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data of a CloudEvent is optional. */
class WithoutDataTest {

    @EventType("user.created")
    record Empty() {}

    @EventType("user.created")
    record Undemanding(Optional<String> note) {}

    static List<Wire> events() {
        var attributes = "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/users\",\"type\":\"user.created\"";
        return List.of(
                Wire.body(attributes + "}"),
                Wire.body(attributes + ",\"data\":null}"),
                Wire.binary(Map.of()).withBody(""));
    }

    @ParameterizedTest
    @MethodSource("events")
    void an_event_without_data_fits_a_record_that_needs_none(Wire event) {
        assertThat(read(event, Empty.class)).isEqualTo(new Empty());
        assertThat(read(event, Undemanding.class)).isEqualTo(new Undemanding(Optional.empty()));
    }

    @ParameterizedTest
    @MethodSource("events")
    void it_does_not_fit_a_record_with_required_fields(Wire event) {
        assertThatThrownBy(() -> read(event, Samples.UserCreated.class))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("missing");
    }

    private static Object read(Wire event, Class<?> type) {
        var incoming = new IncomingMessage("queue", event.exchange(), "key", event.properties(), event.body());
        return event.format().decode(incoming, MessageTypes.of(type)).data();
    }
}
