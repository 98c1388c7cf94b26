package dev.tidings.e2e.personal;

import dev.tidings.spi.store.Store;
import dev.tidings.testkit.memory.InMemoryStore;
import javax.sql.DataSource;

class ErasedInMemoryTest extends ErasedStaysErasedCases {

    private final InMemoryStore store = InMemoryStore.create();

    @Override
    Store store() {
        return store;
    }

    @Override
    DataSource dataSource() {
        return store.dataSource();
    }
}
