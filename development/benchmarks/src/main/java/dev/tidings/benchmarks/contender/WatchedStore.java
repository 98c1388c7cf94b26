package dev.tidings.benchmarks.contender;

import dev.tidings.spi.store.OutboxParts;
import dev.tidings.spi.store.OutboxRecord;
import dev.tidings.spi.store.OutboxRecords;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.ForwardingStore;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/** A store that reports the relay's claims and removals. */
final class WatchedStore extends ForwardingStore {

    private final Store store;
    private final Watch watch;

    WatchedStore(Store store, Watch watch) {
        super(store);
        this.store = store;
        this.watch = watch;
    }

    /** Receives the reports. */
    interface Watch {

        /** The relay claimed rows. */
        default void claimed(long askedAt, long nanos) {}

        /** The relay removed confirmed rows. */
        default void gone(int rows) {}
    }

    @Override
    public OutboxParts outbox() {
        var parts = store.outbox();
        return new OutboxParts(
                parts.outbox(), parts.schedule(), parts.lanes(), new Records(parts.records(), watch), parts.signal());
    }

    private record Records(OutboxRecords records, Watch watch) implements OutboxRecords {

        @Override
        public Claim claim(String owner, List<Position> positions, Limit limit) throws SQLException {
            long askedAt = System.nanoTime();
            var claim = records.claim(owner, positions, limit);
            if (!claim.rows().isEmpty()) watch.claimed(askedAt, System.nanoTime() - askedAt);
            return claim;
        }

        @Override
        public int remove(String owner, Collection<Settled> rows) throws SQLException {
            int removed = records.remove(owner, rows);
            watch.gone(removed);
            return removed;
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
}
