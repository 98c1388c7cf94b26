package dev.tidings.internal.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

/**
 * The leases of instances on the lanes of an outbox, by the database's clock. A lane's epoch rises with each new lease,
 * so that the store can refuse an earlier owner. Thread-safe.
 */
public interface Lanes {

    /**
     * Reports that an owner is alive, extends the leases that it still holds, and returns how many lanes it should hold.
     *
     * <p>All owners get equal shares while one of them is behind. An owner that falls behind keeps its share for one more
     * renewal, so that the others are ready for its lanes. At other times the owner of lane 0 gets all lanes; if that
     * lane is free, each caller does.
     */
    Renewal renew(String owner, Duration lease, boolean isBehind) throws SQLException;

    /** Takes lanes that nobody holds, and returns the epoch of each. */
    Map<Integer, Long> take(String owner, int atMost, Duration lease) throws SQLException;

    /** Gives lanes back, so that others can take them at once. Ignores lanes of other owners. */
    void release(String owner, Collection<Integer> lanes) throws SQLException;

    /** Gives back all lanes of an owner that ends. */
    void leave(String owner) throws SQLException;

    /**
     * The result of a renewal.
     *
     * @param held the epoch of each lane that the owner holds
     * @param owners how many owners are alive, including this one
     * @param share how many lanes the owner should hold
     */
    record Renewal(Map<Integer, Long> held, int owners, int share) {

        public Renewal {
            held = Map.copyOf(held);
        }
    }
}
