package dev.tidings.torture.bug;

import dev.tidings.StoreException;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.sql.SQLException;

/** A store that hides what the service was, so that Tidings notices no change. */
public final class HiddenRecord extends ForwardingStore {

    public HiddenRecord(Store store) {
        super(store);
    }

    /** Refuses to read, as for a role without rights on the record. */
    @Override
    public ChangeRecords changes() {
        return MethodReplacement.method(ChangeRecords.class, "read", (arguments, right) -> {
                    throw new StoreException("the record is hidden", new SQLException("permission denied", "42501"));
                })
                .apply(super.changes());
    }
}
