package dev.tidings.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.RelaySettings;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords.Claim;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The relay skips a lane only if nothing suggests a row in it, and only until the next poll. */
class UnreadLanesTest {

    private static final long MILLIS = 1_000_000;

    private final UnreadLanes unread =
            new UnreadLanes(RelaySettings.DEFAULT.batch(10).batchBytes(100));

    @BeforeEach
    void readAllOnce() {
        assertThat(unread.begin(0)).isEqualTo(UnreadLanes.ALL);
        finish(0, claim(List.of()));
    }

    @Test
    void a_commit_makes_the_relay_read_its_lanes_once() {
        unread.add(UnreadLanes.of(3));
        unread.add(UnreadLanes.of(63));

        assertThat(unread.begin(1)).isEqualTo(UnreadLanes.of(3) | UnreadLanes.of(63));
        finish(1, claim(List.of(row(3, false, 1))));
        assertThat(unread.begin(2)).isZero();
    }

    @Test
    void steady_commits_do_not_put_off_the_poll() {
        for (long now = 0; now < 40 * MILLIS; now += MILLIS) {
            unread.add(UnreadLanes.of(3));
            assertThat(unread.begin(now)).isEqualTo(UnreadLanes.of(3));
            finish(now, claim(List.of(row(3, false, 1))));
        }

        assertThat(unread.begin(40 * MILLIS)).isEqualTo(UnreadLanes.ALL);
    }

    @Test
    void only_a_row_without_a_signal_makes_polls_frequent() {
        for (boolean isAnnounced : List.of(true, true, false)) {
            if (isAnnounced) unread.add(UnreadLanes.of(3));
            unread.addAll();
            unread.begin(1);
            var claim = claim(List.of(row(3, false, 1)));
            unread.finished(claim, claim.rows());

            assertThat(unread.end(true, false, 1, Long.MAX_VALUE).toMillis())
                    .isIn(isAnnounced ? List.of(80L, 100L) : List.of(20L));
        }
    }

    @Test
    void a_signal_makes_the_relay_read_all_lanes() {
        unread.addAll();

        assertThat(unread.begin(1)).isEqualTo(UnreadLanes.ALL);
    }

    static Stream<Claim> claimsThatMayLeaveRows() {
        return Stream.of(
                claim(Collections.nCopies(5, row(3, false, 1))),
                claim(List.of(row(3, false, 50))),
                claim(List.of(row(3, true, 1))),
                claim(List.of(row(4, false, 1))),
                new Claim(1, 1, false, List.of()));
    }

    @ParameterizedTest
    @MethodSource("claimsThatMayLeaveRows")
    void the_relay_reads_on_if_rows_may_be_left(Claim claim) {
        unread.add(UnreadLanes.of(3));
        unread.begin(1);

        finish(1, claim);

        assertThat(unread.begin(2)).isEqualTo(UnreadLanes.ALL);
    }

    private void finish(long now, Claim claim) {
        unread.finished(claim, claim.rows());
        unread.end(!claim.rows().isEmpty(), false, now, Long.MAX_VALUE);
    }

    private static Claim claim(List<OutboxRecord> rows) {
        return new Claim(1, 1, true, rows);
    }

    private static OutboxRecord row(int lane, boolean held, int bytes) {
        var message = new OutgoingMessage("x", "k", MessageProperties.none(), new byte[bytes]);
        return new OutboxRecord(lane, 1, new PendingMessage(message, null, false), null, held, 0, Duration.ZERO);
    }
}
