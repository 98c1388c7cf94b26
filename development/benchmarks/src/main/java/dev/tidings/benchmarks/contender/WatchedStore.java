package dev.tidings.benchmarks.contender;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.springframework.util.ClassUtils;

/** A store that reports the relay's claims, and each removal from the outbox. */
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

        /** The relay or the committing instance removed confirmed rows. */
        default void gone(int rows) {}
    }

    @Override
    public OutboxParts outbox() {
        var parts = store.parts().outbox();
        return new OutboxParts(
                watched(parts.outbox()),
                parts.schedule(),
                parts.lanes(),
                new Records(parts.records(), watch),
                parts.signal());
    }

    /** A proxy keeps {@code Outbox}, and also links against a release without that interface. */
    private Outbox watched(Outbox outbox) {
        return (Outbox) Proxy.newProxyInstance(
                getClass().getClassLoader(), ClassUtils.getAllInterfaces(outbox), (self, method, arguments) -> {
                    try {
                        var result = method.invoke(outbox, arguments);
                        if (method.getName().equals("settle") && arguments[0] instanceof List<?> confirmed)
                            watch.gone(confirmed.size());
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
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
