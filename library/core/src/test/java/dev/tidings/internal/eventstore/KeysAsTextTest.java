package dev.tidings.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A value names a stream, a tag or a subject only if equal values have the same text in each process. */
class KeysAsTextTest {

    static final class Bare {}

    record Wrapped(Bare bare) {}

    record OrderId(String value) {}

    @Test
    void a_value_without_a_lasting_text_names_no_stream_and_no_tag() {
        for (var id : List.of(new Bare(), new Wrapped(new Bare()), new byte[] {1}, Set.of("a", "b"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> StreamId.of("order", id))
                    .withMessageContainingAll("stream order", "String");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Tag.of("course", id))
                    .withMessageContaining("tag course");
        }
    }

    @Test
    void the_names_of_stored_streams_stay_as_they_are() {
        assertThat(StreamId.of("order", new OrderId("1")).id()).isEqualTo("OrderId[value=1]");
        assertThat(StreamId.of("order", List.of(1, 2)).id()).isEqualTo("[1, 2]");
    }

    @EventType("thing.named")
    record BareSubject(@Subject Optional<Bare> id) {}

    @EventType("thing.tagged")
    record MapTag(@Tagged("course") Map<String, String> courses) {}

    @Test
    void a_component_without_a_lasting_text_stops_the_start() {
        assertThatThrownBy(() -> MessageTypes.of(BareSubject.class))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("@Subject id", "Bare has no toString");
        assertThatThrownBy(() -> EventTags.require(MessageTypes.of(MapTag.class)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("courses", "order of a Set");
    }
}
