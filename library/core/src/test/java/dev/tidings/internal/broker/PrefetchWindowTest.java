package dev.tidings.internal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PrefetchWindowTest {

    private long now;
    private final PrefetchWindow window = new PrefetchWindow(32, 64, () -> now);

    @Test
    void handlers_that_need_more_than_a_second_for_a_round_get_no_more_than_they_can_begin() {
        end(200, Duration.ofMillis(40));

        assertThat(window.size()).isEqualTo(32);
    }

    @Test
    void quick_handlers_get_the_whole_prefetch_until_a_quiet_second() {
        end(32, Duration.ofMillis(20));
        assertThat(window.size()).isEqualTo(64);

        end(1, Duration.ofSeconds(1));
        assertThat(window.size()).isEqualTo(32);
    }

    @Test
    void a_single_handler_relies_on_the_order_even_if_it_takes_batches() {
        var prefetches = new Prefetches();
        prefetches.announce("a.queue", () -> true);

        assertThat(prefetches.windowOf("a.queue", 10).keepsOrder()).isTrue();
        assertThat(prefetches.windowOf("a.queue", 10).size())
                .as("not announced")
                .isEqualTo(10);
    }

    private void end(int messages, Duration apart) {
        for (int i = 0; i < messages; i++) {
            now += apart.toNanos();
            window.ended();
        }
    }
}
