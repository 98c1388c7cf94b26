package dev.tidings.testkit.contract.transactions;

import dev.tidings.spi.Transactions;
import dev.tidings.testkit.contract.store.StoreFixture;

/** The transactions that {@link TransactionsContract} tests, and their database. */
public interface TransactionsFixture extends StoreFixture {

    /** Returns the transactions under test. They take their connections from a pool. */
    Transactions transactions();

    /** Returns how many connections of that pool are in use. */
    int connectionsInUse();
}
