package dev.tidings.testkit.internal.simulation;

import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.memory.InMemoryStore;
import javax.sql.DataSource;

/** A store and its database, for one test. The test may leave data in it. */
public interface StoreFixture {

    /** Returns a store on this database. Each call may return a new one, as if another process had asked. */
    StoreParts store();

    /** Returns a pool for the same database. A case uses up to eight connections at a time. */
    DataSource dataSource();

    static StoreFixture of(InMemoryStore store) {
        return of(store, store.dataSource());
    }

    static StoreFixture of(Store store, DataSource dataSource) {
        record Fixed(StoreParts store, DataSource dataSource) implements StoreFixture {}
        return new Fixed(store.parts(), dataSource);
    }
}
