package dev.tidings.internal.store;

import java.time.Instant;
import java.util.List;

/** The instances that a store knows. Its {@link dev.tidings.internal.store.TroubleRecords} may implement this. */
public interface StoreInstances {

    record Lease(String instance, Instant end) {}

    /**
     * Returns the leases that have not ended.
     *
     * @throws dev.tidings.UnavailableException if the database does not answer
     */
    List<Lease> leases();

    /** Returns server, database and schema, without credentials. Asks no server. */
    String address();
}
