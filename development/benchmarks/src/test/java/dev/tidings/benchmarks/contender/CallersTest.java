package dev.tidings.benchmarks.contender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class CallersTest {

    @Test
    void a_failed_call_fails_the_load_after_all_others_have_ended() {
        var failure = new IllegalStateException("no confirm");
        var ended = new AtomicInteger();
        var callers = new Callers();

        callers.start(() -> {
            throw failure;
        });
        for (int i = 0; i < 100; i++) callers.start(ended::incrementAndGet);

        assertThatThrownBy(callers::close).isSameAs(failure);
        assertThat(ended).hasValue(100);
    }
}
