package dev.tidings.internal.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WorkContextTest {

    private static Optional<String> text() {
        return Optional.ofNullable(WorkContext.find(String.class));
    }

    @Test
    void a_part_hides_only_an_outer_one_of_its_class_and_ends_with_its_call() {
        WorkContext.with("outer", () -> {
            assertThat(WorkContext.with("inner", WorkContextTest::text)).hasValue("inner");
            assertThat(WorkContext.with(1, WorkContextTest::text)).hasValue("outer");
            return true;
        });

        assertThat(text()).isEmpty();
    }

    /** It uses reflection, because structured scopes are a preview in Java 25. */
    @Test
    void a_subtask_of_a_structured_scope_sees_no_part() throws Exception {
        var type = Class.forName("java.util.concurrent.StructuredTaskScope");
        var seen = new CompletableFuture<Optional<String>>();
        Callable<Boolean> subtask = () -> seen.complete(text());

        WorkContext.with("of the handler", () -> {
            try (var scope = (AutoCloseable) type.getMethod("open").invoke(null)) {
                type.getMethod("fork", Callable.class).invoke(scope, subtask);
                return type.getMethod("join").invoke(scope);
            }
        });

        assertThat(seen).isCompletedWithValue(Optional.empty());
    }
}
