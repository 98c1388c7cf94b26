package dev.tidings.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Teams mark optional values with the annotation that they already have. */
class NullableMarksTest {

    private final MessageFormat format = CloudEventsJson.format();

    record OfJakarta(@jakarta.annotation.Nullable String note) {}

    @SuppressWarnings("deprecation") // applications on Spring 6 use it
    record OfSpring(@org.springframework.lang.Nullable String note) {}

    record OnElements(List<@Nullable String> notes) {}

    record Unmarked(String note) {}

    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE_USE)
    @interface Nullable {}

    static List<Record> marked() {
        return List.of(new OfJakarta(null), new OfSpring(null), new OnElements(Arrays.asList("a", null)));
    }

    @ParameterizedTest
    @MethodSource("marked")
    void any_annotation_of_that_name_allows_null(Record data) {
        assertThat(format.decodeData(format.encodeData(data), data.getClass())).isEqualTo(data);
    }

    @Test
    @SuppressWarnings("NullAway")
    void the_refusal_of_a_null_names_the_import() {
        assertThatThrownBy(() -> format.encodeData(new Unmarked(null)))
                .hasMessageContaining("org.jspecify.annotations.Nullable");
    }
}
