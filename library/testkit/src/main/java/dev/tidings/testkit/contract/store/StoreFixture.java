package dev.tidings.testkit.contract.store;

import dev.tidings.spi.store.Store;
import javax.sql.DataSource;

/** The database of one case of {@link StoreContract}. The case may leave data in it. */
public interface StoreFixture {

    /** Returns a store on this database. Each call may return a new one, as if another process had asked. */
    Store store();

    /** Returns a pool for the same database. A case uses up to eight connections at a time. */
    DataSource dataSource();
}
