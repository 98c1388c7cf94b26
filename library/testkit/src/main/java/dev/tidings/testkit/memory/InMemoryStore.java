package dev.tidings.testkit.memory;

import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.store.Store;
import java.time.InstantSource;
import javax.sql.DataSource;

/**
 * An in-memory store for tests. It passes the same contract as the store for PostgreSQL. Its connections support
 * transactions and savepoints, but no SQL. Instances of an application share one store. Thread-safe.
 */
public final class InMemoryStore implements Store {

    private final MemoryParts parts;

    private InMemoryStore(InstantSource time) {
        this.parts = new MemoryParts(time);
    }

    /** Creates an empty store. */
    public static InMemoryStore create() {
        return create(InstantSource.system());
    }

    /**
     * Creates an empty store.
     *
     * @param time the clock for leases, retries and scheduled messages
     */
    public static InMemoryStore create(InstantSource time) {
        return new InMemoryStore(time);
    }

    /** Returns the connections of this store. */
    public DataSource dataSource() {
        return parts.dataSource;
    }

    /** Does nothing, because there is no schema. */
    @Override
    public void verify() {}

    @Override
    public StoreParts parts() {
        return parts;
    }
}
