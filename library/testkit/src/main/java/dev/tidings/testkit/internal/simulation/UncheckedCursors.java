package dev.tidings.testkit.internal.simulation;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/**
 * An outbox that shows no rows to the relay's check of its cursors. Simulated ids only grow on one server, and the store
 * tells of another one. So a cursor must be right without this check, which would hide its defects.
 */
record UncheckedCursors(OutboxRecords records) implements OutboxRecords {

    @Override
    public Claim claim(String owner, List<Position> positions, Limit limit) throws SQLException {
        return positions.size() == 1 && isCheck(positions.getFirst())
                ? new Claim(0, 0, false, List.of())
                : records.claim(owner, positions, limit);
    }

    private static boolean isCheck(Position position) {
        return position.after() == Long.MAX_VALUE
                && position.ids().isEmpty()
                && position.sweep().to() > 0;
    }

    @Override
    public int remove(String owner, Collection<Settled> rows) throws SQLException {
        return records.remove(owner, rows);
    }

    @Override
    public void hold(String owner, Collection<OutboxRecord.Held> rows) throws SQLException {
        records.hold(owner, rows);
    }

    @Override
    public Place freeStranded(String owner, Place from) throws SQLException {
        return records.freeStranded(owner, from);
    }

    @Override
    public void storeFloors(String owner, Collection<Floor> floors) throws SQLException {
        records.storeFloors(owner, floors);
    }

    @Override
    public List<Floor> takeFloors(String owner, Collection<Integer> lanes) throws SQLException {
        return records.takeFloors(owner, lanes);
    }
}
