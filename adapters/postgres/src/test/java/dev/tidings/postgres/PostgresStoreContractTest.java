package dev.tidings.postgres;

import dev.tidings.fixtures.store.StoreContract;
import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The store contract on PostgreSQL 18. */
class PostgresStoreContractTest implements StoreContract {

    @RegisterExtension
    static final SharedSchema schema = new SharedSchema();

    @Override
    public StoreFixture fixture() {
        return schema.get();
    }
}
