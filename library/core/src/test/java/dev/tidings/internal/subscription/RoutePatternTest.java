package dev.tidings.internal.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoutePatternTest {

    @ParameterizedTest
    @CsvSource({
        "user.*, user.created, true",
        "user.*, user.created.v2, false",
        "user.*, user, false",
        "user.#, user, true",
        "'#', '', true",
        "'#.v2', user.created.v2, true",
        "a.#.b.#.c, a.b.x.b.c, true",
        "a.#.b, a.b.c, false",
        "user.created, user.*, false",
        "user.created, '#', false",
    })
    void a_routing_key_matches_word_by_word(String pattern, String key, boolean matches) {
        assertThat(on(pattern).matches("events", key, "any.type")).isEqualTo(matches);
        assertThat(on(pattern).matches("other", key, "any.type")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "user.*, *.created, true",
        "user.*, '#', true",
        "a.#, '#.b', true",
        "a.#, a, true",
        "user.*, order.*, false",
        "user.*, user.*.*, false",
        "'#.a', '#.b', false",
    })
    void two_patterns_overlap_if_some_key_matches_both(String one, String other, boolean overlap) {
        assertThat(on(one).overlaps(on(other))).isEqualTo(overlap);
        assertThat(on(other).overlaps(on(one))).isEqualTo(overlap);
    }

    @Test
    void many_wildcards_and_many_words_come_to_an_end() {
        assertThat(on("#.".repeat(100) + "b").matches("events", "a.".repeat(120) + "a", "any.type"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "user*", "user.#x", "user..created", "user.", "user. *", "a\nb"})
    void a_pattern_that_the_broker_would_take_literally_is_refused(String pattern) {
        assertThatThrownBy(() -> on(pattern))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("invalid pattern");
    }

    @Test
    void an_empty_exchange_and_overlong_names_are_refused() {
        assertThatThrownBy(() -> RoutePattern.of("audit", "", "#")).hasMessageContaining("invalid exchange");
        assertThatThrownBy(() -> RoutePattern.of("audit", "é".repeat(128), "#"))
                .hasMessageContaining("invalid exchange");
        assertThatThrownBy(() -> on("é".repeat(128))).hasMessageContaining("invalid pattern");
    }

    @Test
    void an_announcement_reads_back_equal() {
        var pattern = RoutePattern.of("audit", "my events", "user.*");

        assertThat(RoutePattern.announcedAs(pattern.announced())).isEqualTo(pattern);
        assertThat(RoutePattern.announcedAs("user.created")).isNull();
    }

    private static RoutePattern on(String pattern) {
        return RoutePattern.of("audit", "events", pattern);
    }
}
