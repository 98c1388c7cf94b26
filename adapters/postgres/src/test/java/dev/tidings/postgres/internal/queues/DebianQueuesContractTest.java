package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The broker's contract on PostgreSQL 15, with a pool that begins serializable transactions. */
@Tag("release-contracts")
class DebianQueuesContractTest implements BrokerContract, OrderedQueueContract, TemporaryQueueContract {

    @TempDir
    static Path directory;

    private static @Nullable QueueServer server;

    @BeforeAll
    static void startServer() throws Exception {
        var programs = PrivatePostgres.POSTGRESQL_15;
        assumeTrue(PrivatePostgres.isInstalled(programs), "no PostgreSQL 15 in " + programs);
        var first = PrivatePostgres.start(programs, directory);
        var pool = OwnSchema.pool(first.jdbcUrl(), PrivatePostgres.USER, "");
        pool.setAutoCommit(false);
        pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        server = new QueueServer(first, () -> PrivatePostgres.startOnData(programs, directory, first.port()), pool);
    }

    @AfterAll
    static void endServer() {
        if (server != null) server.close();
    }

    @Override
    public BrokerFixture fixture() {
        return requireNonNull(server);
    }
}
