package dev.tidings.internal.outbox;

import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The check of the relay's cursors against the table, one lane at a time. A cursor is right only while ids grow. A
 * check crosses deleted rows, so all checks together get a hundredth of the time. For the relay's thread only.
 */
final class CursorCheck {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final int PAUSES_PER_CHECK = 100;

    /** Rows that a cursor has passed have low ids, so the first ones tell. */
    private static final OutboxRecords.Limit FIRST_ROWS = new OutboxRecords.Limit(10, 1 << 16);

    private final OutboxRecords records;
    private final String owner;
    private final Environment environment;
    private int turn;
    private long due;

    CursorCheck(OutboxRecords records, String owner, Environment environment) {
        this.records = records;
        this.owner = owner;
        this.environment = environment;
        this.turn = owner.hashCode(); // floors outlive a relay, so short-lived ones must not all check the same lanes
        this.due = environment.nanoTime();
    }

    /** Checks the next cursor if it is time, and resets it if it has passed a row. Call it between two batches. */
    void runIfDue(Collection<LaneCursor> cursors) throws SQLException {
        long began = environment.nanoTime();
        if (began - due < 0) return;
        try {
            var moved = cursors.stream().filter(LaneCursor::hasMoved).toList();
            if (!moved.isEmpty()) check(moved.get(Math.floorMod(turn++, moved.size())));
        } finally {
            long ended = environment.nanoTime();
            due = ended + Math.max(SHORTEST_PAUSE.toNanos(), PAUSES_PER_CHECK * (ended - began));
        }
    }

    private void check(LaneCursor cursor) throws SQLException {
        var rows = records.claim(owner, List.of(cursor.allBelow()), FIRST_ROWS).rows();
        if (rows.stream().noneMatch(row -> !row.held() && cursor.hasPassed(row.id()))) return;
        log.warn("found rows below the relay's position, as after a restore; reading them now, lane={}", cursor.lane());
        cursor.beginAgain();
    }
}
