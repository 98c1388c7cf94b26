package dev.tidings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Calls that were written for records still compile, and reach the same methods. */
class OverloadsTest {

    record Rung() {}

    /** Implements only the methods that each release requires. */
    private record Noting(List<String> calls) implements Publisher {

        @Override
        public <T extends Record> Message<T> publish(T event, PublishOptions options) {
            calls.add(String.valueOf(event));
            return Message.builder("1", URI.create("/bell"), "bell.rung", event).build();
        }

        @Override
        public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
            calls.add("all " + events);
            return List.of();
        }
    }

    private final Noting publisher = new Noting(new ArrayList<>());

    @Test
    @SuppressWarnings("NullAway") // as the matchers of a mocking library do
    void null_and_method_references_choose_the_methods_for_records() {
        Function<List<Rung>, List<Message<Rung>>> all = publisher::publishAll;

        assertThat(all.apply(List.of(new Rung()))).isEmpty();
        publisher.publishAll(null);
        publisher.publishAll(null, null);
        List.of(new Rung()).forEach(publisher::publish);
        assertThatThrownBy(() -> publisher.publish(null)).hasMessage("data");
        assertThatThrownBy(() -> publisher.publish(null, null)).hasMessage("data");

        assertThat(publisher.calls()).containsExactly("all [Rung[]]", "all null", "all null", "Rung[]", "null", "null");
    }

    @Test
    void an_own_publisher_gets_other_objects_in_a_carrier() {
        assertThat(publisher.publish("ding").data()).isEqualTo("ding");
        assertThat(publisher.calls()).containsExactly("Carrier[event=ding]");
    }
}
