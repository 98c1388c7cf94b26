package dev.tidings.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamIdTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "z", "order", "order-line", "a09", "a-"})
    void a_type_is_a_lower_case_word_with_digits_and_hyphens(String type) {
        assertThat(new StreamId(type, "1").type()).isEqualTo(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Order", "1a", "-a", "a_b", "a/b", "a:", "a`", "a{", "a b", "ä", "a\n"})
    void any_other_type_is_refused(String type) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new StreamId(type, "1"))
                .withMessageContaining("lower-case word");
    }

    @Test
    void a_type_has_at_most_a_hundred_characters() {
        assertThat(new StreamId("a".repeat(100), "1").type()).hasSize(100);
        assertThatIllegalArgumentException().isThrownBy(() -> new StreamId("a".repeat(101), "1"));
    }
}
