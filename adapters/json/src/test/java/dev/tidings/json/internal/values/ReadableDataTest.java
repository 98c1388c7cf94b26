package dev.tidings.json.internal.values;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.Samples;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that no message could be read into are found at startup. */
class ReadableDataTest {

    sealed interface Shape permits Circle {}

    record Circle(int radius) implements Shape {}

    record Layer(Shape shape) {}

    @EventType("drawing.made")
    record Direct(Shape shape) {}

    @EventType("drawing.made")
    record Deep(Layer layer) {}

    @EventType("drawing.made")
    record Listed(List<Shape> shapes) {}

    @EventType("drawing.made")
    record Mapped(Map<String, List<Layer>> layers) {}

    @EventType("drawing.made")
    record NamedByClass(
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Shape shape) {}

    @EventType("drawing.made")
    record Perhaps(Optional<Shape> shape) {}

    @ParameterizedTest
    @ValueSource(classes = {Perhaps.class, Direct.class, Deep.class, Listed.class, Mapped.class, NamedByClass.class})
    void an_unreadable_record_is_a_configuration_error(Class<?> type) {
        assertThatThrownBy(() -> CloudEventsJson.format().requireReadable(MessageTypes.of(type)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(
                        type == NamedByClass.class ? "class names" : type.getName() + " cannot be read from JSON")
                .hasMessageContaining(type == NamedByClass.class ? "Id.NAME" : Shape.class.getName());
    }

    static final class Area {
        private final int size;

        private Area(int width, int height) {
            this.size = width * height;
        }

        static Area square(int side) {
            return new Area(side, side);
        }

        public int getSize() {
            return size;
        }
    }

    @EventType("drawing.measured")
    record Measured(Area area) {}

    @Test
    void a_class_without_a_creator_is_a_configuration_error() {
        assertThatThrownBy(() -> CloudEventsJson.format().requireReadable(MessageTypes.of(Measured.class)))
                .hasMessageContainingAll("the component area", "@JsonCreator");
        assertThatThrownBy(() -> CloudEventsJson.format().encodeData(new Measured(Area.square(2))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("$.area", "@JsonCreator");
    }

    @EventType("drawing.named")
    record Named(
            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
            @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
            Shape shape,

            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
            @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
            List<Shape> shapes,

            Map<String, List<Samples.Payment>> payments) {}

    @EventType("tree.grown")
    record Tree(@Nullable Tree left, List<Tree> more) {}

    @Test
    void readable_records_pass_the_check() {
        var types = MessageTypes.of(
                Samples.UserCreated.class, Samples.Everything.class, Samples.OrderEnded.class, Named.class, Tree.class);

        assertThatCode(() -> CloudEventsJson.format().requireReadable(types)).doesNotThrowAnyException();
    }
}
