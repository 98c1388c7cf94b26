package dev.tidings.torture.bug;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;

/** A store that hides what the service was, so that Tidings notices no change. */
public final class HiddenRecord extends ForwardingStore {

    public HiddenRecord(Store store) {
        super(store);
    }

    /** The wrapper lacks the other interfaces of the records. */
    @Override
    public ServiceRecords serviceRecords() {
        return MethodReplacement.wrap(ServiceRecords.class, requireNonNull(super.serviceRecords()));
    }
}
