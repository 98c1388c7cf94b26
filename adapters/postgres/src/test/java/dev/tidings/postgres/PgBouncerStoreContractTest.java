package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.fixtures.store.StoreContract;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.PrivatePgBouncer;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract through Debian's PgBouncer, if it is installed. Each transaction may run in another session. */
@Tag("release-contracts")
class PgBouncerStoreContractTest implements StoreContract {

    @TempDir
    static Path directory;

    private static @Nullable PrivatePgBouncer pooler;
    private static @Nullable HikariDataSource pool;
    private static @Nullable HikariDataSource direct;
    private static @Nullable OwnSchema schema;

    @BeforeAll
    static void startPooler() throws IOException, SQLException {
        assumeTrue(PrivatePgBouncer.isInstalled(), PrivatePgBouncer.MISSING);
        var server = SharedDatabase.server();
        pooler = PrivatePgBouncer.start(directory, 12);
        pool = OwnSchema.pool(pooler.jdbcUrl(SharedDatabase.name()), server.user(), "");
        direct = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
        schema = OwnSchema.in(pool).with(store -> store.listeningOn(requireNonNull(direct)));
    }

    @AfterAll
    static void endPooler() throws SQLException {
        if (schema != null) schema.close();
        if (pool != null) pool.close();
        if (direct != null) direct.close();
        if (pooler != null) pooler.close();
    }

    @AfterEach
    void emptyTables() throws SQLException {
        requireNonNull(schema).empty();
    }

    @Override
    public StoreFixture fixture() {
        return requireNonNull(schema);
    }
}
