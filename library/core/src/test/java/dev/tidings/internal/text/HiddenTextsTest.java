package dev.tidings.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Hidden texts belong to one exception, whatever its class takes for equal. */
class HiddenTextsTest {

    /** Compares only its own field, as the code does that Lombok generates. */
    @SuppressWarnings("ThrowableEqualsHashCode") // applications do this
    private static final class RefusedException extends Exception {

        private static final long serialVersionUID = 1;

        private int status;

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof RefusedException refused && refused.status == status;
        }

        @Override
        public int hashCode() {
            return status;
        }
    }

    @Test
    void equal_failures_keep_their_own_texts() {
        var first = new RefusedException();
        var second = new RefusedException();

        HiddenTexts.hide(first, Set.of("Ada"));
        HiddenTexts.hide(second, Set.of("Grace"));

        assertThat(HiddenTexts.without(first, "Ada, Grace")).isEqualTo("(personal), Grace");
        assertThat(HiddenTexts.without(second, "Ada, Grace")).isEqualTo("Ada, (personal)");
    }

    @Test
    void a_failure_that_changes_keeps_its_texts() {
        var failure = new RefusedException();

        HiddenTexts.hide(failure, Set.of("Ada"));
        failure.status = 409;

        assertThat(HiddenTexts.without(failure, "Ada")).isEqualTo("(personal)");
    }

    @Test
    void a_failure_that_leaves_two_pieces_of_work_has_the_texts_of_both() {
        var failure = new IllegalStateException("no room");

        HiddenTexts.hide(failure, Set.of("Ada"));
        HiddenTexts.hide(failure, Set.of("Grace"));

        assertThat(HiddenTexts.without(failure, "Ada, Grace")).isEqualTo("(personal), (personal)");
    }

    @Test
    void a_value_stays_hidden_in_the_forms_that_handlers_and_drivers_give_it() {
        var failure = new IllegalStateException();
        HiddenTexts.hideData(
                failure, List.of("4111 1111 0077", "Ada@Example.org", "one\nline", Map.of("O'Brien", 1)), null);

        assertThat(HiddenTexts.without(failure, """
            For input string: "411111110077", ada@example.org, ?to=Ada%40Example.org, {one\\nline}, (O''Brien)
            Batch entry 0 insert into person values ('1980-03-04 05:06') was aborted: "person_pkey\"""")).isEqualTo("""
                    For input string: "*", *, ?to=*, {*}, (*)
                    Batch entry 0 was aborted: "person_pkey\"""");
    }
}
