package dev.tidings.simulation;

import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.ForwardingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

/** The lanes as a relay of previews 1 to 3 uses them: it never stands by. */
public record AlwaysSharing(Lanes lanes) implements Lanes {

    public static Store in(Store store) {
        var parts = store.outbox();
        return new ForwardingStore(store) {
            @Override
            public OutboxParts outbox() {
                return new OutboxParts(
                        parts.outbox(),
                        parts.schedule(),
                        new AlwaysSharing(parts.lanes()),
                        parts.records(),
                        parts.signal());
            }
        };
    }

    @Override
    public Renewal renew(String owner, Duration lease) throws SQLException {
        return lanes.renew(owner, lease);
    }

    @Override
    public Map<Integer, Long> take(String owner, int atMost, Duration lease) throws SQLException {
        return lanes.take(owner, atMost, lease);
    }

    @Override
    public void release(String owner, Collection<Integer> given) throws SQLException {
        lanes.release(owner, given);
    }

    @Override
    public void leave(String owner) throws SQLException {
        lanes.leave(owner);
    }
}
