package dev.tidings.postgres;

import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.testkit.contract.store.StoreContract;
import dev.tidings.testkit.contract.store.StoreFixture;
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
