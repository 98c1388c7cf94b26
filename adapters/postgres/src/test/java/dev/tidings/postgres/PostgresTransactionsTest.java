package dev.tidings.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.contract.transactions.TransactionsContract;
import dev.tidings.testkit.contract.transactions.TransactionsFixture;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.io.ByteArrayOutputStream;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** JDBC transactions on PostgreSQL with a pool. */
class PostgresTransactionsTest implements TransactionsContract {

    private HikariDataSource pool;
    private OwnSchema schema;

    @BeforeEach
    void makeTables() throws SQLException {
        var server = SharedDatabase.server();
        pool = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
        schema = OwnSchema.in(pool);
    }

    @AfterEach
    void dropTables() throws SQLException {
        schema.close();
        pool.close();
    }

    @Override
    public TransactionsFixture fixture() {
        return new TransactionsFixture() {
            @Override
            public Transactions transactions() {
                return schema.store().transactions();
            }

            @Override
            public int connectionsInUse() {
                return pool.getHikariPoolMXBean().getActiveConnections();
            }

            @Override
            public Store store() {
                return schema.store();
            }

            @Override
            public DataSource dataSource() {
                return pool;
            }
        };
    }

    @Test
    void the_connection_unwraps_to_the_drivers_own() throws Exception {
        try (var tidings = Tidings.builder()
                .source("/contract")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(schema.store())
                .build()) {
            var copied = new ByteArrayOutputStream();
            tidings.callInTransaction(tx -> tx.connection()
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyOut("copy (select 1) to stdout", copied));
            assertThat(copied.toString(UTF_8)).isEqualTo("1\n");
        }
    }
}
