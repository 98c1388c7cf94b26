package dev.tidings.internal.outbox;

import dev.tidings.internal.outbox.LaneCursor.Postponed;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.Outbox.Found;
import dev.tidings.internal.store.Outbox.State;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.Reservation;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the relay from the rows that a {@link Sender} has, and from those that follow them. For the relay's thread. */
final class ReservedRows {

    private static final long SOONEST_NANOS = Duration.ofMillis(5).toNanos();

    private final Outbox outbox;
    private final boolean deliversLocally;
    private final Environment environment;
    private long untilNextLook = Long.MAX_VALUE;
    private long lanesWithFollowers;
    private @Nullable Long sawSenderAt;

    ReservedRows(Outbox outbox, Broker broker, Environment environment) {
        this.environment = environment;
        this.outbox = outbox;
        this.deliversLocally = broker.admin().local().isPossible();
    }

    /**
     * Returns the reservations of a claim's rows, and of the senders' rows that its cursors have postponed. Call it before
     * the cursors see the claim. They would pass its rows if this failed later.
     */
    Map<OutboxRecord.Key, Found> find(List<OutboxRecord> rows, Map<Integer, LaneCursor> cursors) throws SQLException {

        var keys = new ArrayList<OutboxRecord.Key>(rows.size());
        for (var row : rows) keys.add(row.key());
        for (var cursor : cursors.values())
            cursor.postponed().forEach((id, row) -> {
                if (row.isOfSender()) keys.add(new OutboxRecord.Key(cursor.lane(), id));
            });
        return keys.isEmpty() ? Map.of() : outbox.find(keys);
    }

    /** Returns the rows that may leave now. The cursors postpone the others, until no sender has an earlier row of the line. */
    List<OutboxRecord> others(
            List<OutboxRecord> rows, Map<OutboxRecord.Key, Found> found, Map<Integer, LaneCursor> cursors) {

        var leaving = new ArrayList<OutboxRecord>(rows.size());
        var firstPostponed = new HashMap<String, Long>(); // by line
        for (var cursor : cursors.values())
            cursor.postponed().forEach((id, row) -> firstPostponed.putIfAbsent(row.line(), id));
        for (var row : rows) { // rows of one line come in the order of their ids
            var known = found.get(row.key());
            boolean isOfSender = known == null || known.state() == State.RESERVED;
            var line = Reservation.line(row.pending());
            if (!row.held() && (isOfSender || firstPostponed.getOrDefault(line, Long.MAX_VALUE) < row.id())) {
                firstPostponed.merge(line, row.id(), Math::min);
                if (isOfSender) sawSenderAt = environment.nanoTime();
                var cursor = cursors.get(row.lane());
                long storedAt = environment.nanoTime() - row.age().toNanos();
                if (cursor != null) cursor.postponed().put(row.id(), new Postponed(line, isOfSender, storedAt));
            } else {
                leaving.add(deliversLocally && known != null && known.state() == State.EXPIRED ? repeated(row) : row);
            }
        }
        for (var cursor : cursors.values()) free(cursor, found);
        return leaving;
    }

    /** Forgets the rows that their senders have deleted, and asks again for those that nothing holds up any more. */
    private void free(LaneCursor cursor, Map<OutboxRecord.Key, Found> found) {
        if (cursor.postponed().isEmpty()) return;
        long now = environment.nanoTime();
        var heldUp = new HashSet<String>();
        for (var rows = cursor.postponed().entrySet().iterator(); rows.hasNext(); ) {
            var next = rows.next();
            long id = next.getKey();
            var row = next.getValue();
            var known = found.get(new OutboxRecord.Key(cursor.lane(), id));
            if (row.isOfSender() && known == null) {
                rows.remove();
            } else if (known != null && known.state() == State.RESERVED) {
                heldUp.add(row.line());
                sawSenderAt = now;
            } else if (heldUp.contains(row.line())) {
                lookAt(cursor, SOONEST_NANOS + (now - row.storedAt()) / 2);
            } else {
                rows.remove();
                cursor.again(id);
                lookAt(cursor, 0);
            }
        }
    }

    private static OutboxRecord repeated(OutboxRecord row) {
        var marked = Copy.REPEATED.mark(row.pending());
        return new OutboxRecord(row.lane(), row.id(), marked, row.behind(), row.held(), row.attempts(), row.age());
    }

    private void lookAt(LaneCursor cursor, long withinNanos) {
        lanesWithFollowers |= UnreadLanes.of(cursor.lane());
        untilNextLook = Math.min(untilNextLook, withinNanos);
    }

    /** Lets the next pass look whether the followers are free, which no signal announces. Returns the time until then. */
    Duration lookAgain(UnreadLanes unread) {
        var until = Duration.ofNanos(untilNextLook);
        unread.add(lanesWithFollowers);
        lanesWithFollowers = 0;
        untilNextLook = Long.MAX_VALUE;
        return until;
    }

    /** Returns whether gaps in the lanes are probably rows that senders have deleted, and worth no quick poll. */
    boolean explainGaps() {
        return sawSenderAt != null && environment.nanoTime() - sawSenderAt < Outbox.LASTS.toNanos();
    }
}
