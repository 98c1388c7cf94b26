package dev.tidings.testkit.memory;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The reservations of an outbox in memory, by the rules of the PostgreSQL store. Guarded by the database. */
final class MemoryReservations implements Outbox {

    private static final int MOST_ABOVE_FLOOR = 1_000;
    private static final Mark NONE = new Mark(0, null);

    private final MemoryDatabase database;
    private final MemoryOutbox outbox;
    private final Map<OutboxRecord.Key, MemoryRow> rows;
    private final Map<Integer, Long> floors;
    private final Map<OutboxRecord.Key, Mark> marks = new HashMap<>();
    private final Map<OutboxRecord.Key, Uncommitted> uncommitted = new HashMap<>();

    /** @param until null if the row was refused or released */
    private record Mark(long ticket, @Nullable Instant until) {}

    private record Uncommitted(MemoryTransaction transaction, PendingMessage message) {}

    MemoryReservations(
            MemoryDatabase database,
            MemoryOutbox outbox,
            Map<OutboxRecord.Key, MemoryRow> rows,
            Map<Integer, Long> floors) {
        this.database = database;
        this.outbox = outbox;
        this.rows = rows;
        this.floors = floors;
    }

    @Override
    public void add(Connection connection, List<PendingMessage> messages) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            outbox.links.lockSubjects(transaction, messages.stream().filter(MemoryReservations::linksNow));
            for (var message : messages)
                insert(transaction, linksNow(message) ? message.linked(linkOf(transaction, message)) : message);
            return messages.size();
        });
    }

    @Override
    public void reserve(Connection connection, List<Reservation> messages) throws SQLException {
        MemoryConnection.write(database, connection, transaction -> {
            outbox.links.lockSubjects(
                    transaction, messages.stream().map(Reservation::message).filter(MemoryReservations::linksNow));
            for (var wanted : messages) {
                if (linksNow(wanted.message())) wanted.link(linkOf(transaction, wanted.message()));
                var key = insert(transaction, wanted.message());
                boolean isGranted = wanted.purpose() != Reservation.Purpose.WITHHOLD
                        && (wanted.message().subject() == null || isNext(transaction, key, wanted));
                boolean isReserved = isGranted || wanted.purpose() != Reservation.Purpose.SEND;
                marks.put(
                        key,
                        new Mark(wanted.ticket(), isReserved ? database.now().plus(LASTS) : null));
                if (isGranted) wanted.grant(key.id());
                else if (isReserved) wanted.withhold(key.id());
            }
            return messages.size();
        });
    }

    private static boolean linksNow(PendingMessage message) {
        return message.linking() != null && !message.linking().isAtCommit();
    }

    private String linkOf(MemoryTransaction transaction, PendingMessage message) throws SQLException {
        outbox.linkAtCommit(transaction); // the events of a join come first
        return outbox.links.next(
                transaction, message, requireNonNull(message.linking()).hasNewId());
    }

    private OutboxRecord.Key insert(MemoryTransaction transaction, PendingMessage message) {
        var key = outbox.insert(transaction, message);
        uncommitted.put(key, new Uncommitted(transaction, message));
        transaction.add(() -> uncommitted.remove(key), () -> uncommitted.remove(key));
        return key;
    }

    /** Reads only above the lane's floor, so that a wrong floor hides a predecessor here too. */
    private boolean isNext(MemoryTransaction transaction, OutboxRecord.Key own, Reservation wanted) {
        long floor = floors.getOrDefault(own.lane(), 0L);
        if (own.id() < floor || own.id() - floor > MOST_ABOVE_FLOOR) return false;
        for (long id = floor + 1; id < own.id(); id++) {
            var key = new OutboxRecord.Key(own.lane(), id);
            var earlier = visible(transaction, key);
            if (earlier == null
                    || !Reservation.line(earlier).equals(wanted.message().subject())) continue;
            var mark = marks.getOrDefault(key, NONE);
            if (mark.until() == null || mark.ticket() < wanted.firstTicket() || mark.ticket() > wanted.ticket())
                return false;
        }
        return true;
    }

    private @Nullable PendingMessage visible(MemoryTransaction transaction, OutboxRecord.Key key) {
        var row = rows.get(key);
        if (row != null) return row.pending();
        var open = uncommitted.get(key);
        return open != null && open.transaction().equals(transaction) ? open.message() : null;
    }

    @Override
    public Map<OutboxRecord.Key, Found> find(List<OutboxRecord.Key> keys) {
        database.lock();
        try {
            var found = new HashMap<OutboxRecord.Key, Found>();
            for (var key : keys) if (rows.containsKey(key)) found.put(key, found(key));
            return found;
        } finally {
            database.unlock();
        }
    }

    private Found found(OutboxRecord.Key key) {
        var mark = marks.getOrDefault(key, NONE);
        var until = mark.until();
        if (until == null) return new Found(mark.ticket(), State.FREE);
        return new Found(mark.ticket(), until.isAfter(database.now()) ? State.RESERVED : State.EXPIRED);
    }

    @Override
    public void settle(List<Reservation> confirmed, List<Reservation> released, List<Reservation> extended) {
        database.lock();
        try {
            for (var each : confirmed) if (isOwn(each)) outbox.removeSent(each.key());
            for (var each : released) if (isOwn(each)) marks.put(each.key(), new Mark(each.ticket(), null));
            for (var each : extended)
                if (isOwn(each) && found(each.key()).state() == State.RESERVED)
                    marks.put(each.key(), new Mark(each.ticket(), database.now().plus(EXTENSION)));
        } finally {
            database.unlock();
        }
    }

    private boolean isOwn(Reservation reservation) {
        var row = rows.get(reservation.key());
        return row != null && !row.isHeld() && found(reservation.key()).ticket() == reservation.ticket();
    }
}
