package dev.tidings.spi.store;

import dev.tidings.MissingTablesException;
import dev.tidings.internal.store.StoreParts;

/**
 * A database that keeps the data of Tidings: {@code PostgresStore}, or {@code InMemoryStore} in tests. Applications do
 * not implement this interface. Thread-safe.
 */
public interface Store {

    /**
     * Checks that the store can work with the database. Changes nothing.
     *
     * @throws dev.tidings.ConfigurationException if trying again does not help: a table is missing or outdated
     *     ({@link MissingTablesException}), a right is missing, the database refuses the login, or the pool is too
     *     small
     * @throws dev.tidings.UnavailableException if the database does not answer
     * @throws dev.tidings.StoreException if the database refuses the check for another reason
     */
    void verify();

    /** Returns the parts that Tidings itself uses. They change in each release. */
    StoreParts parts();
}
