package dev.tidings.internal.consumer.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Items below zero are returned ones. */
class FairQueueTest {

    private final AtomicLong now = new AtomicLong();
    private final FairQueue<Integer> lines = new FairQueue<>(item -> item < 0, 8, now::get);

    @Test
    void fresh_and_returned_items_take_turns() {
        add(-1, -2, 1, 2, 3);

        assertThat(pollAll(5)).containsExactly(1, -1, 2, -2, 3);
        assertThat(lines.poll()).isNull();
    }

    @Test
    void an_empty_line_does_not_stop_the_other() {
        add(1, 2);
        assertThat(pollAll(2)).containsExactly(1, 2);

        add(-1, -2);
        assertThat(pollAll(2)).containsExactly(-1, -2);
    }

    @Test
    void unused_turns_are_not_saved_up() {
        add(1);
        assertThat(pollAll(1)).containsExactly(1);

        add(-1, 2);
        assertThat(pollAll(2)).containsExactly(2, -1);
    }

    @Test
    void returned_items_get_more_places_after_a_second() {
        add(1, -1, -2, -3, -4, -5, -6, -7);
        assertThat(lines.takeFresh(1)).containsExactly(1);

        now.set(Duration.ofSeconds(1).toNanos() - 1);
        assertThat(pollAll(8)).containsExactly(-1, -2);
        assertThat(lines.hasNext()).isFalse();

        now.incrementAndGet();
        assertThat(lines.hasNext()).isTrue();
        assertThat(pollAll(8)).containsExactly(-3, -4, -5, -6);
    }

    @Test
    void returned_items_begin_with_three_quarters_of_the_places() {
        add(-1, -2, -3, -4, -5, -6, -7, -8);

        assertThat(pollAll(8)).hasSize(6);
    }

    @Test
    void a_returned_item_frees_its_place_when_it_ends() {
        add(1, -1, -2, -3);
        lines.takeFresh(1);
        pollAll(8);

        lines.ended(1);
        assertThat(lines.poll()).as("a fresh one had none of those places").isNull();
        lines.ended(-1);
        assertThat(lines.poll()).isEqualTo(-3);
    }

    @Test
    void a_returned_item_can_have_the_only_place() {
        var narrow = new FairQueue<Integer>(item -> item < 0, 1, now::get);
        narrow.add(-1);
        narrow.add(-2);

        assertThat(narrow.poll()).isEqualTo(-1);
        assertThat(narrow.poll()).isNull();
    }

    @Test
    void a_batch_takes_fresh_items_in_order() {
        add(1, -1, 2, 3);

        assertThat(lines.takeFresh(0)).isEmpty();
        assertThat(lines.takeFresh(2)).containsExactly(1, 2);
        assertThat(lines.takeFresh(9)).containsExactly(3);
        assertThat(lines.hasNext()).isTrue();
    }

    @Test
    void both_lines_can_be_drained_together() {
        add(1, -1, 2, -2);

        assertThat(lines.drain()).containsExactly(1, 2, -1, -2);
        assertThat(lines.hasNext()).isFalse();
    }

    private void add(int... items) {
        for (int item : items) lines.add(item);
    }

    private List<Integer> pollAll(int atMost) {
        var polled = new ArrayList<Integer>();
        for (int i = 0; i < atMost; i++) {
            var item = lines.poll();
            if (item == null) break;
            polled.add(item);
        }
        return polled;
    }
}
