package dev.tidings.internal.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/**
 * The relay's side of the outbox: rows of the lanes that an owner holds. A call has no effect on a lane that has
 * another owner or epoch in the database. Each call is a transaction of its own. Thread-safe.
 */
public interface OutboxRecords {

    /**
     * Returns rows to publish now: held rows that are due, then requested rows, then new rows. Rows of one lane are
     * ordered by id.
     *
     * <p>If there are more rows than the limit, each lane gets its first row before any lane gets a second. The result
     * has at least one row if any exists. It has new rows only if it has all requested rows of a range.
     */
    Claim claim(String owner, List<Position> positions, Limit limit) throws SQLException;

    /**
     * Deletes rows that the broker has confirmed. If one of them was held, held rows that wait for it become due: the
     * next rows of its subject, and the next rows of its lane with the same reason and route. Twice as many become due
     * as have left, so a backlog drains faster and faster.
     *
     * @return how many rows were deleted; the others now belong to another owner or epoch
     */
    int remove(String owner, Collection<Settled> rows) throws SQLException;

    /**
     * Makes rows of this owner's lanes wait. Within a lane, rows with the same reason and route are tried one after the
     * other, so the number of tries does not grow with the rows. If a row waits for a person, the rows behind it become
     * due.
     */
    void hold(String owner, Collection<OutboxRecord.Held> rows) throws SQLException;

    /**
     * Makes rows due that wait for a row that no longer exists, or that is now held for another reason. Each call looks
     * at a part of this owner's lanes.
     *
     * @param from the result of the last call, at first {@link Place#FIRST}
     * @return where the next call begins
     */
    Place freeStranded(String owner, Place from) throws SQLException;

    /**
     * Stores floors for the next owners of the lanes. The store lowers each floor below the held rows of its lane.
     */
    void storeFloors(String owner, Collection<Floor> floors) throws SQLException;

    /**
     * Returns the floors of lanes that this owner has just taken, with its epochs. A floor only saves work, so the store
     * leaves out each one that may be wrong, and may leave out all.
     */
    List<Floor> takeFloors(String owner, Collection<Integer> lanes) throws SQLException;

    /** The id up to which a lane has no rows to publish, and will get none. */
    record Floor(int lane, long epoch, long id) {}

    /**
     * A place among the held rows of a lane.
     *
     * @param obstacle a number for a reason and a route; in each lane, obstacles come before subjects
     */
    record Place(int lane, long obstacle, String subject) {

        /** The beginning. */
        public static final Place FIRST = new Place(0, Long.MIN_VALUE, "");
    }

    /**
     * The position of a relay in a lane. It requests all rows above {@code after}, and some below.
     *
     * @param ids requested rows below
     * @param sweep a requested range below
     */
    record Position(int lane, long epoch, long after, List<Long> ids, Sweep sweep) {

        public Position {
            ids = List.copyOf(ids);
        }

        /** Returns whether it requests rows below {@link #after}. */
        public boolean looksBelow() {
            return !ids.isEmpty() || sweep.to() > 0;
        }
    }

    /** A range of ids above {@code after}, up to {@code to}. */
    record Sweep(long after, long to) {

        /** An empty range. */
        public static final Sweep NONE = new Sweep(0, 0);
    }

    /**
     * The limit of a claim.
     *
     * @param rows how many rows of each kind: held, in a range, and new. Rows requested by id come in addition
     * @param bytes how many bytes of bodies
     */
    record Limit(int rows, long bytes) {}

    /**
     * The rows that were visible in one snapshot of the database.
     *
     * @param xmin every transaction below it has ended, or had drawn no id of a row when the claim began
     * @param xmax no transaction from here on had an id yet
     * @param complete whether all requested rows are here, so that the others are gone, held or not committed. False if
     *     the owner's lease has run out on a lane of which it requested rows
     */
    record Claim(long xmin, long xmax, boolean complete, List<OutboxRecord> rows) {

        public Claim {
            rows = List.copyOf(rows);
        }
    }

    /** A confirmed row, and the epoch in which it was claimed. */
    record Settled(OutboxRecord row, long epoch) {}
}
