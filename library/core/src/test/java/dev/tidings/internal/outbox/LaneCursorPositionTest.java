package dev.tidings.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The rows that a relay asks for next: none twice, none too late, and no more than necessary. */
class LaneCursorPositionTest {

    private static final long NOTHING_NEW = Long.MAX_VALUE;
    private static final long MILLIS = 1_000_000;
    private static final long OPEN = 1;
    private static final long XMAX = 9;

    private final LaneCursor cursor = new LaneCursor(1, 1);
    private long now = 7_000 * MILLIS + 1; // odd, as the cursor keeps the time of a look

    @Test
    void rows_are_not_asked_for_again() {
        seen(1, 2, 3);

        assertThat(position().after()).isEqualTo(3);
        assertThat(position().ids()).isEmpty();
        assertThat(position().sweep()).isEqualTo(Sweep.NONE);
        assertThat(cursor.expectsMore()).isFalse();
    }

    @Test
    void missing_rows_are_asked_for_by_their_ids() {
        seen(1, 3, 6);

        assertThat(position().ids()).containsExactly(2L, 4L, 5L);
        assertThat(position().after()).isEqualTo(6);

        seen(4);
        assertThat(position().ids()).containsExactly(2L, 5L);
        assertThat(position().after()).isEqualTo(6);
    }

    @Test
    void a_gap_of_500_ids_is_listed() {
        seen(501);

        assertThat(position().ids())
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, 500).boxed().toList());
        assertThat(position().sweep()).isEqualTo(Sweep.NONE);
        assertThat(position().after()).isEqualTo(501);
    }

    @Test
    void a_wider_gap_is_asked_for_as_a_range() {
        seen(502);

        var position = position();
        assertThat(position.ids()).isEmpty();
        assertThat(position.sweep()).isEqualTo(new Sweep(0, 501));
        assertThat(position.after()).isEqualTo(502);
    }

    @Test
    void too_many_gaps_become_one_range() {
        seen(301);
        seen(602);

        var position = position();
        assertThat(position.ids()).isEmpty();
        assertThat(position.sweep()).isEqualTo(new Sweep(0, 601));
        assertThat(position.after()).isEqualTo(602);
    }

    @Test
    void new_rows_come_only_together_with_the_range() {
        seen(1_000);
        assertThat(position().sweep()).isEqualTo(new Sweep(0, 999));

        now += 10 * MILLIS - 2;
        assertThat(position().sweep()).isEqualTo(Sweep.NONE);
        assertThat(position().after()).isEqualTo(NOTHING_NEW);

        now += 2;
        assertThat(position().sweep()).isEqualTo(new Sweep(0, 999));
    }

    @Test
    void a_range_is_searched_less_and_less_often() {
        seen(1_000);
        for (long every : new long[] {20, 40, 80, 100, 100}) {
            seen(); // no row of the gap came
            now += every * MILLIS - 2;
            assertThat(position().sweep()).isEqualTo(Sweep.NONE);
            now += 2;
        }
    }

    @Test
    void a_range_is_forgotten_without_open_transactions() {
        seen(1_000);

        var asked = position();
        cursor.seen(asked, List.of(), claim(XMAX));

        assertThat(cursor.expectsMore()).isFalse();
        assertThat(position().after()).isEqualTo(1_000);
    }

    @Test
    void too_many_repeated_rows_hold_up_new_ones() {
        seen(LongStream.rangeClosed(1, 501).toArray());
        for (long id = 1; id <= 500; id++) cursor.again(id);
        assertThat(position().ids()).hasSize(500);
        assertThat(position().after()).isEqualTo(501);

        cursor.again(501);

        assertThat(position().ids()).hasSize(501);
        assertThat(position().after()).isEqualTo(NOTHING_NEW);
    }

    @Test
    void ids_above_a_range_are_asked_for_only_together_with_it() {
        seen(2, 1_000, 1_002);

        assertThat(position().ids()).containsExactly(1L, 1_001L);
        assertThat(position().ids()).containsExactly(1L);
    }

    @Test
    void rows_above_an_unfinished_search_wait_and_join_the_range() {
        seen(1_000, 1_002);

        var early = cursor.seen(position(), List.of(1L, 1_001L), new OutboxRecords.Claim(OPEN, XMAX, false, List.of()));

        assertThat(early).containsExactly(1_001L);
        var position = position();
        assertThat(position.ids()).isEmpty();
        assertThat(position.sweep()).isEqualTo(new Sweep(0, 1_002));
    }

    @Test
    void held_rows_do_not_change_the_position() {
        assertThat(LaneCursor.idsByLane(List.of(row(1, 5, 0), row(1, 90, 1), row(2, 7, 0))))
                .isEqualTo(Map.of(1, List.of(5L), 2, List.of(7L)));
    }

    private OutboxRecords.Position position() {
        return cursor.position(now);
    }

    /** Reports rows, while an open transaction may still commit lower ones. */
    private void seen(long... ids) {
        cursor.seen(position(), LongStream.of(ids).boxed().toList(), claim(OPEN));
    }

    private static OutboxRecords.Claim claim(long xmin) {
        return new OutboxRecords.Claim(xmin, XMAX, true, List.of());
    }

    private static OutboxRecord row(int lane, long id, int attempts) {
        var message = new OutgoingMessage("x", "k", MessageProperties.none(), new byte[0]);
        return new OutboxRecord(
                lane, id, new PendingMessage(message, null, false), null, attempts > 0, attempts, Duration.ZERO);
    }
}
