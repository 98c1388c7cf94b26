package dev.tidings.internal.outbox;

import dev.tidings.internal.ports.Port;
import dev.tidings.internal.ports.Reservation;
import dev.tidings.internal.ports.ReservingOutbox;
import dev.tidings.internal.ports.ReservingOutbox.Found;
import dev.tidings.internal.ports.ReservingOutbox.State;
import dev.tidings.internal.publish.Copy;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Outbox;
import dev.tidings.spi.store.OutboxRecord;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the relay from the rows that a {@link Sender} has, and from those that follow them. For the relay's thread. */
final class ReservedRows {

    private static final long SOONEST_NANOS = Duration.ofMillis(5).toNanos();

    private final @Nullable ReservingOutbox outbox;
    private final boolean deliversLocally;
    private final Environment environment;
    private long untilNextLook = Long.MAX_VALUE;
    private long lanesWithFollowers;
    private @Nullable Long sawSenderAt;

    ReservedRows(Outbox outbox, Broker broker, Environment environment) {
        this.environment = environment;
        this.outbox = Port.RESERVATIONS.in(outbox);
        this.deliversLocally = Port.LOCAL_DELIVERY.in(broker) != null;
    }

    /** Call it before the cursors see the claim. They would pass its rows if this failed later. */
    Map<OutboxRecord.Key, Found> find(List<OutboxRecord> rows) throws SQLException {
        if (outbox == null || rows.isEmpty()) return Map.of();
        return outbox.find(rows.stream().map(OutboxRecord::key).toList());
    }

    /**
     * Returns the rows that may leave now.
     *
     * @param postpone gets the others. The next claim of their lane must ask for them again
     */
    List<OutboxRecord> others(
            List<OutboxRecord> rows, Map<OutboxRecord.Key, Found> found, Consumer<OutboxRecord> postpone) {
        if (outbox == null) return rows;
        var leaving = new ArrayList<OutboxRecord>(rows.size());
        var waiting = new HashSet<String>();
        for (var row : rows) { // rows of one line come in the order of their ids
            var known = found.get(row.key());
            boolean isOfSender = known == null || known.state() == State.RESERVED;
            var line = Reservation.line(row.pending());
            if (!row.held() && (isOfSender || waiting.contains(line))) {
                waiting.add(line);
                postpone.accept(row);
                if (isOfSender) sawSenderAt = environment.nanoTime();
                else follows(row);
            } else {
                leaving.add(deliversLocally && known != null && known.state() == State.EXPIRED ? repeated(row) : row);
            }
        }
        return leaving;
    }

    private static OutboxRecord repeated(OutboxRecord row) {
        var marked = Copy.REPEATED.mark(row.pending());
        return new OutboxRecord(row.lane(), row.id(), marked, row.behind(), row.held(), row.attempts(), row.age());
    }

    private void follows(OutboxRecord row) {
        lanesWithFollowers |= UnreadLanes.of(row.lane());
        untilNextLook = Math.min(untilNextLook, SOONEST_NANOS + row.age().toNanos() / 2);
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
        return sawSenderAt != null && environment.nanoTime() - sawSenderAt < ReservingOutbox.LASTS.toNanos();
    }
}
