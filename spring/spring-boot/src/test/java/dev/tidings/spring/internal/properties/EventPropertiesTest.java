package dev.tidings.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EventPropertiesTest {
    static final class Placed {}

    @Test
    void the_value_of_a_header_may_contain_an_equals_sign() {
        var entry = new EventProperties(
                Placed.class.getName(),
                "order.placed",
                null,
                List.of(),
                null,
                null,
                null,
                List.of("schema=order;v=2"),
                null);

        assertThat(entry.declaration(null).headers()).containsEntry("schema", "order;v=2");
    }
}
