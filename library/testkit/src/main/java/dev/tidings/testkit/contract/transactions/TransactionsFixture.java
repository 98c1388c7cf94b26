package dev.tidings.testkit.contract.transactions;

import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import javax.sql.DataSource;

/** The transactions that {@link TransactionsContract} tests, and their database. */
public interface TransactionsFixture {

    /** Returns a store on the database. A case may leave data in it. */
    Store store();

    /** Returns a pool for the same database. */
    DataSource dataSource();

    /** Returns the transactions under test. They take their connections from a pool. */
    Transactions transactions();

    /** Returns how many connections of that pool are in use. */
    int connectionsInUse();
}
