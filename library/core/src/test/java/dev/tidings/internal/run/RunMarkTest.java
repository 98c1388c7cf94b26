package dev.tidings.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Personal;
import dev.tidings.Subject;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunMarkTest {

    record Line(BigDecimal price, Optional<DayOfWeek> day) {}

    record Order(@Subject String id, @Personal String name, Set<String> tags, Map<String, Line> lines, Instant at) {}

    private static String dataOf(String name, List<String> tags, String price) {
        var line = new Line(new BigDecimal(price), Optional.of(DayOfWeek.MONDAY));
        var order = new Order("7", name, new LinkedHashSet<>(tags), Map.of("a", line), Instant.EPOCH);
        return RunMark.of("cause", RunMark.workOf(List.of("message", "billing")), order, "")
                .toString();
    }

    @Test
    void a_mark_is_the_same_in_each_release() {
        assertThat(dataOf("Ada", List.of("a", "b"), "1.50")).isEqualTo("f1ed9f15c2f500af456e2c04c2e3");
    }

    @Test
    void it_depends_on_nested_values_but_neither_on_the_order_of_a_set_nor_on_personal_data() {
        var mark = dataOf("Ada", List.of("a", "b"), "1.50");

        assertThat(dataOf("Grace", List.of("b", "a"), "1.50")).isEqualTo(mark);
        assertThat(dataOf("Ada", List.of("a", "b"), "1.51")).isNotEqualTo(mark);
        assertThat(dataOf("Ada", List.of("a,b"), "1.50")).isNotEqualTo(mark);
    }

    static final class Basket {
        final List<Object> items = new ArrayList<>();
        final List<String> lazy = new AbstractList<>() {
            @Override
            public String get(int index) {
                throw new IllegalStateException("no session");
            }

            @Override
            public int size() {
                return 1;
            }
        };
    }

    record Wrapped(Object value) {}

    @Test
    void an_object_that_refers_to_itself_or_cannot_be_read_still_has_a_mark() {
        var basket = new Basket();
        for (int i = 0; i < 3; i++) basket.items.add(new Wrapped(basket));
        var before = RunMark.of("cause", RunMark.RANDOM_ID, new Wrapped(basket), "");

        basket.items.add("one more");

        assertThat(RunMark.of("cause", RunMark.RANDOM_ID, new Wrapped(basket), ""))
                .isNotEqualTo(before);
    }
}
